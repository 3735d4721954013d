package io.peerlink.cli.mcp;

import java.util.List;
import java.util.Map;

/**
 * A tool that an agent can call.
 *
 * @param readOnly true if the tool changes nothing, so that a client may run it without asking its user
 */
record Tool(String name, String description, boolean readOnly, List<Parameter> parameters, Action action) {
    /** The implementation of a tool. It may block. */
    interface Action {
        Fields run(ToolCall call) throws InterruptedException;
    }

    static Tool query(String name, String description, Action action, Parameter... parameters) {
        return new Tool(name, description, true, List.of(parameters), action);
    }

    static Tool command(String name, String description, Action action, Parameter... parameters) {
        return new Tool(name, description, false, List.of(parameters), action);
    }

    /** Returns the JSON schema of the arguments. */
    Map<String, Object> inputSchema() {
        Fields properties = new Fields();
        parameters.forEach(parameter -> properties.put(parameter.name(), parameter.schema()));
        return new Fields()
                .put("type", "object")
                .put("properties", properties)
                .put(
                        "required",
                        parameters.stream()
                                .filter(Parameter::required)
                                .map(Parameter::name)
                                .toList())
                .put("additionalProperties", false)
                .toMap();
    }
}
