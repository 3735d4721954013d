package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.peerlink.integration.support.InProcessRouter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code peerlink listen --exec}. */
@Tag("parallel")
@Tag("extended")
final class ListenExecIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path data;

    @Test
    void givesUpOnAMessageAndMovesOn() {
        Terminal cli = new Terminal(ROUTER, data).register("alice", "bob");
        Stream.of("bad", "good", "bad").forEach(text -> cli.run("alice send bob " + text));

        assertThat(cli.run("bob listen --waiting --max-attempts 2 --backoff 1ms --exec grep -- -q good"))
                .containsExactly(
                        "Failed alice~bob/1, attempt 1: exit status 1",
                        "Rejected alice~bob/1, attempt 2: exit status 1",
                        "Confirmed alice~bob/2",
                        "Failed alice~bob/3, attempt 1: exit status 1",
                        "Rejected alice~bob/3, attempt 2: exit status 1");
        assertThat(cli.run("bob pending")).containsExactly("0 waiting for bob");
        JsonObject status = cli.json("alice status bob/3");
        assertThat(status.get("state").getAsString()).isEqualTo("FAILED");
        assertThat(status.get("attempts").getAsInt()).isEqualTo(2);
        assertThat(status.get("reason").getAsString()).isEqualTo("exit status 1");
    }

    @Test
    @Tag("long")
    void sigtermConfirmsTheRunningMessageAndLeavesTheNext() {
        Terminal cli = new Terminal(ROUTER, data).register("cat", "dan");
        Stream.of("first", "second").forEach(text -> cli.run("cat send dan " + text));

        assertThat(cli.run("dan listen --exec sh -- -c", "kill -TERM $PPID; sleep 2"))
                .containsExactly("Confirmed cat~dan/1");
        assertThat(cli.run("dan listen --waiting")).containsExactly("cat : second");
    }
}
