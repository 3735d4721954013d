package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The read-only commands of peers, run with {@code --operator} and without a peer. */
@Tag("parallel")
@Tag("long")
final class OperatorReadsIT {
    private static final String HOOK = "http://127.0.0.1:9";

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("webhooks.allow = [\"" + HOOK + "\"]");

    @TempDir
    private Path data;

    @Test
    void anOperatorInspectsJobsWithoutTheirContent() {
        Terminal cli = withOperator("boss");
        cli.run("boss queue create summaries --max-attempts 1 --retention 2h");
        cli.run("boss send summaries secret-1 --order-key c7");
        cli.run("boss queue work summaries -n 1 --exec false");
        cli.run("boss send summaries secret-22");
        cli.run("boss send summaries secret-3 --delay 1h");

        for (String command : List.of("trace summaries/1 -o json", "status summaries/1", "queue ls")) {
            assertThat(run(command)).as(command).isEqualTo(cli.run("boss " + command));
        }
        assertThat(run("queue info Summaries")).contains("ready 1", "dead 1", "retention_ms 7200000");
        assertThat(json("queue dead summaries").toString())
                .contains("\"id\":\"summaries/1\"", "\"reason\":\"exit status 1\"", "\"order_key\":\"c7\"")
                .doesNotContain("secret");
        assertThat(run("queue jobs summaries"))
                .singleElement()
                .asString()
                .matches("summaries/2 \\S+ boss READY 0 9 .*");
        assertThat(run("queue jobs summaries --state scheduled"))
                .singleElement()
                .asString()
                .matches("boss 1 \\S+ -");
        assertThat(run("scheduled ls summaries")).singleElement().asString().startsWith("boss 1 summaries ");
        assertThat(run("scheduled ls other")).isEmpty();

        assertThat(fail(3, "queue info sum")).contains("UNKNOWN_NAME");
        assertThat(fail(2, "trace summaries")).contains("summaries/1");
        assertThat(fail(2, "queue pause summaries")).contains("no peer name given", "--operator does not apply");
        assertThat(cli.run("boss queue jobs summaries --operator ann"))
                .as("a named peer takes precedence")
                .singleElement()
                .asString()
                .endsWith("secret-22");
    }

    @Test
    void anOperatorInspectsPeers() {
        Terminal cli = withOperator("carla").register("carl");
        cli.run("carla send carl secret");
        cli.run("carla token create --label deploy");
        cli.run("carla webhook set " + HOOK + " --after 1h");

        assertThat(run("pending carl")).isEqualTo(cli.run("carl pending"));
        assertThat(run("peers carl")).map(line -> line.split(" ", -1)[0]).containsExactly("carl", "carla");
        assertThat(json("peers carl -n 1").get("backlog").getAsInt()).isEqualTo(1);
        assertThat(run("presence carl car"))
                .satisfiesExactly(
                        known -> assertThat(known).matches("carl O(N|FF)LINE .*"),
                        unknown -> assertThat(unknown).startsWith("car UNKNOWN"));
        assertThat(run("token ls carla")).isEqualTo(cli.run("carla token ls"));
        assertThat(run("webhook show carla")).isEqualTo(cli.run("carla webhook show"));

        assertThat(fail(3, "webhook show carl")).contains("UNKNOWN_WEBHOOK");
        assertThat(fail(2, "pending")).contains("name the peer");
        assertThat(cli.fail(2, "carl token ls carla")).contains("only an operator");
    }

    private Terminal withOperator(String peer) {
        Terminal.finish(ShellProcess.start(ROUTER.servers(), data, "operator", "init", "ann"), 0);
        return new Terminal(ROUTER, data).register(peer);
    }

    private ShellProcess start(String words) {
        return ShellProcess.start(ROUTER.servers(), data, (words + " --operator ann").split(" ", -1));
    }

    private List<String> run(String words) {
        return Terminal.finish(start(words), 0).output();
    }

    private JsonObject json(String words) {
        return JsonParser.parseString(run(words + " -o json").get(0)).getAsJsonObject();
    }

    private String fail(int status, String words) {
        return String.join("\n", Terminal.finish(start(words), status).errors());
    }
}
