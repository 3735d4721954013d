package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.Routers;
import io.peerlink.integration.support.ShellProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code peerlink} commands for peers whose keys are in one directory. Each command starts with the peer's name. */
record Terminal(Routers cluster, Path data) {
    Terminal register(String... names) {
        Stream.of(names).map(name -> start(name + " register")).toList().forEach(process -> finish(process, 0));
        return this;
    }

    /** Splits {@code words} at spaces, and appends {@code verbatim} unchanged. */
    ShellProcess start(String words, String... verbatim) {
        return ShellProcess.start(
                cluster.servers(),
                data,
                Stream.concat(Stream.of(("--id " + words).split(" ", -1)), Stream.of(verbatim))
                        .toArray(String[]::new));
    }

    /** Returns the output of a command that must succeed. */
    List<String> run(String words, String... verbatim) {
        return finish(start(words, verbatim), 0).output();
    }

    JsonObject json(String words, String... verbatim) {
        return JsonParser.parseString(run(words + " -o json", verbatim).get(0)).getAsJsonObject();
    }

    /** Returns the error output of a command that must exit with the status. */
    String fail(int status, String words, String... verbatim) {
        return String.join("\n", finish(start(words, verbatim), status).errors());
    }

    static ShellProcess finish(ShellProcess process, int status) {
        try (process) {
            assertThat(process.end())
                    .as("%s: %s %s", process, process.output(), process.errors())
                    .isEqualTo(status);
            return process;
        }
    }
}
