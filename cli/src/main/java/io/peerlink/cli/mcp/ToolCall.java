package io.peerlink.cli.mcp;

import io.peerlink.client.MessageId;
import io.peerlink.text.Durations;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The arguments, the deadline and the cancellation of one tool call. */
final class ToolCall {
    static final int WAIT_SECONDS_DEFAULT = 30;

    /** Below the 60 seconds after which MCP clients give up. */
    private static final Duration DURATION_MAX = Duration.ofSeconds(55);

    private final Tool tool;
    private final Map<String, Object> arguments;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

    ToolCall(Tool tool, Map<String, Object> arguments) {
        this.tool = tool;
        this.arguments = arguments;
    }

    /** Throws BAD_ARGUMENT unless the arguments match the tool's parameters. Null counts as absent. */
    void validate() {
        List<String> names = tool.parameters().stream().map(Parameter::name).toList();
        for (String name : arguments.keySet()) {
            if (!names.contains(name)) {
                throw ToolException.badArgument(
                        tool.name() + " has no argument '" + MessageViews.prefix(name, 64) + "'; it takes " + names);
            }
        }
        for (Parameter parameter : tool.parameters()) {
            Object value = arguments.get(parameter.name());
            if (value == null ? parameter.required() : !parameter.accepts().test(value)) {
                throw ToolException.badArgument("'" + parameter.name() + "' must be " + parameter.expected());
            }
            if (value != null && !StandardCharsets.UTF_8.newEncoder().canEncode(value.toString())) {
                throw ToolException.badArgument(
                        "'" + parameter.name() + "' has half of a surrogate pair, which is not text");
            }
        }
    }

    boolean has(String name) {
        return arguments.get(name) != null;
    }

    /** Returns an empty string for an absent argument. */
    String text(String name) {
        return arguments.get(name) instanceof String text ? text : "";
    }

    List<String> texts(String name) {
        return arguments.get(name) instanceof List<?> list
                ? list.stream().map(String.class::cast).toList()
                : List.of();
    }

    MessageId id(String name) {
        return MessageId.parse(text(name));
    }

    List<MessageId> ids(String name) {
        return texts(name).stream().map(MessageId::parse).toList();
    }

    long number(String name, long fallback) {
        return arguments.get(name) instanceof Number number ? number.longValue() : fallback;
    }

    Duration seconds(String name, long fallback) {
        return Durations.parse(text(name)).orElse(Duration.ofSeconds(number(name, fallback)));
    }

    int integer(String name, int fallback) {
        return Math.toIntExact(number(name, fallback));
    }

    boolean flag(String name) {
        return arguments.get(name) instanceof Boolean flag && flag;
    }

    void cancel() {
        cancelled.complete(null);
    }

    boolean isCancelled() {
        return cancelled.isDone();
    }

    /** Returns the rest of {@code wait_seconds}, counted from the start of the call. It is zero after a cancellation. */
    Duration waitLeft() {
        return left(seconds("wait_seconds", WAIT_SECONDS_DEFAULT));
    }

    /** Returns the time until the MCP client may give up. It is zero after a cancellation. */
    Duration timeLeft() {
        return left(DURATION_MAX);
    }

    private Duration left(Duration total) {
        Duration left = total.minusNanos(System.nanoTime() - startNanos);
        return left.isNegative() || isCancelled() ? Duration.ZERO : left;
    }

    /** Blocks until one of the events completes, the limit passes, or the call is cancelled. */
    void pause(Duration limit, CompletableFuture<?>... events) {
        CompletableFuture.anyOf(
                        Stream.concat(Stream.of(events), Stream.of(cancelled)).toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Returns the result of a request to the routers, or throws its error. A cancellation does not end this wait. */
    <T> T await(CompletableFuture<T> response) throws InterruptedException {
        try {
            return response.get(DURATION_MAX.toNanos() - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw ToolException.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            throw ToolException.noResponse();
        }
    }
}
