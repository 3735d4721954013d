package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code peerlink token}, and one-shot commands on a machine that has a token and no key. */
@Tag("parallel")
@Tag("extended")
final class TokenCommandIT {
    private static final int OK = 0;
    private static final int USAGE = 2;
    private static final int NOT_AUTHORISED = 7;

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path laptop;

    @TempDir
    private Path buildServer;

    @Test
    void aTokenWorksWithinItsScopeUntilItIsRevoked() throws Exception {
        withKey("register").assertStatus(OK);
        String token = withKey("token", "create", "--scope", "send", "--ttl", "90d", "--label", "build server")
                .assertStatus(OK)
                .output();

        withToken(token, "send", "alice", "--header", "Build=117", "--reply-to", "alice~bob/3", "is green")
                .assertStatus(OK);
        assertThat(withToken(token, "listen", "--waiting")
                        .assertStatus(NOT_AUTHORISED)
                        .errors())
                .contains("NOT_PERMITTED", "receive");
        withToken(token, "--id", "bob", "send", "alice", "hello").assertStatus(USAGE);
        assertThat(withKey("listen", "--waiting", "-o", "json").output())
                .contains("is green", "\"headers\":{\"build\":\"117\"}", "\"in_reply_to\":\"alice~bob/3\"");

        JsonObject listed = JsonParser.parseString(
                        withKey("token", "ls", "-o", "json").output())
                .getAsJsonObject();
        assertThat(listed.get("scopes").getAsString()).isEqualTo("send");
        assertThat(listed.get("label").getAsString()).isEqualTo("build server");
        withKey("token", "revoke", listed.get("id").getAsString()).assertStatus(OK);

        assertThat(withToken(token, "send", "alice", "too late")
                        .assertStatus(NOT_AUTHORISED)
                        .errors())
                .contains("BAD_TOKEN")
                .doesNotContain(token.strip());
    }

    @Test
    void anExportSkipsThePartsThatTheTokenCannotRead() throws Exception {
        Terminal cli = new Terminal(ROUTER, laptop).register("erin");
        cli.run("erin send erin kept");

        CommandResult user = withToken(
                        cli.run("erin token create --scope send,receive,self").get(0), "export")
                .assertStatus(OK);
        assertThat(user.output()).contains("\"text\":\"kept\"");
        assertThat(user.errors().lines())
                .containsExactly(
                        "warning: the export lacks the tokens, because the token lacks the scope manage",
                        "warning: the export lacks the webhook, because the token lacks the scope manage");

        CommandResult reader = withToken(
                        cli.run("erin token create --scope receive").get(0), "export")
                .assertStatus(OK);
        assertThat(reader.output()).contains("\"text\":\"kept\"");
        assertThat(reader.errors()).contains("blocked peers", "invitations", "pending schedules", "failed schedules");

        withToken(cli.run("erin token create --scope send").get(0), "export").assertStatus(NOT_AUTHORISED);
    }

    private CommandResult withKey(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(ROUTER.servers(), laptop, arguments);
        command.environment().put("PEERLINK_ID", "alice");
        return CommandResult.run(command, laptop, new byte[0]);
    }

    private CommandResult withToken(String token, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(ROUTER.servers(), buildServer, arguments);
        command.environment().put("PEERLINK_TOKEN", token);
        return CommandResult.run(command, buildServer, new byte[0]);
    }
}
