package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.web.WebClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Each output says that a message is withheld, and does not show it as an empty text. */
@Tag("parallel")
@Tag("extended")
final class WithheldMessageIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path data;

    @Test
    void aFormerMemberSeesThatAnEditedMessageIsWithheld() {
        WebClient owner = ROUTER.web().register("owner");
        owner.post("/v1/groups", "{'name':'vault'}").expect(201);
        run("shell", "REGISTER", "JOIN_GROUP vault");
        owner.send("vault", "old").expect(201);
        owner.put("/v1/groups/vault/bans/abe", "").expect(204);
        owner.request("PATCH", "/v1/conversations/vault/messages/1", "new").expect(200);

        assertThat(run("history vault")).singleElement().asString().endsWith(" [withheld]");
        assertThat(run("shell", "HISTORY vault")).anyMatch(line -> line.endsWith(" [withheld]"));
        assertThat(run("history vault --output json"))
                .singleElement()
                .asString()
                .contains("\"withheld\":true", "\"text\":\"\"", "\"edited_at\"");
        try (ShellProcess server = start("mcp")) {
            assertThat(new McpLines(server).call("history", "{'with':'vault'}"))
                    .contains("\"withheld\":true", "\"untrusted_text\":\"\"");
        }
    }

    private List<String> run(String words, String... input) {
        try (ShellProcess command = start(words)) {
            List.of(input).forEach(command::type);
            assertThat(command.end()).as("%s", command.errors()).isZero();
            return command.output();
        }
    }

    private ShellProcess start(String words) {
        return ShellProcess.start(ROUTER.servers(), data, ("--id abe " + words).split(" ", -1));
    }
}
