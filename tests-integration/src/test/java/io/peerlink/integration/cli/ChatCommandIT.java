package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Requests, the conversation list and the directory, as one-shot commands and in the shell. */
@Tag("parallel")
@Tag("extended")
final class ChatCommandIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path data;

    @Test
    void aRequestGetsAReplyARejectionOrATimeout() {
        Terminal cli = new Terminal(ROUTER, data).register("caller", "server");
        assertThat(cli.fail(8, "caller request server early --timeout 5s"))
                .contains("REQUEST_TIMED_OUT", "no recipient has confirmed it");

        try (ShellProcess server =
                cli.start("server listen -n 2 --reply --exec sh -- -c", "grep ok || { echo refused >&2; exit 65; }")) {
            assertThat(cli.run("caller request server --encrypt --timeout 60s", "ok \033[2J"))
                    .containsExactly("ok \u241b[2J");
            assertThat(cli.fail(1, "caller request server bad --timeout 60s"))
                    .contains("MESSAGE_FAILED", "exit status 65: refused");
            Terminal.finish(server, 0);
        }

        cli.run("caller queue create upper");
        try (ShellProcess worker = cli.start("caller queue work upper -n 1 --reply --exec tr -- a-z A-Z")) {
            assertThat(cli.run("caller request upper hello --raw --timeout 60s"))
                    .containsExactly("HELLO");
            Terminal.finish(worker, 0);
        }
    }

    @Test
    @Tag("long")
    void listsConversationsProfilesAndPresence() {
        Terminal cli = new Terminal(ROUTER, data).register("ann", "ben");
        cli.run("ben send ann", "lunch\n?");
        cli.run("ben profile set --tag ops --display-name", "Big Ben");
        cli.run("ben profile hide-presence");

        JsonObject conversation = cli.json("ann conversations");
        assertThat(conversation.get("unread").getAsInt()).isEqualTo(1);
        assertThat(conversation.getAsJsonObject("last_message").get("text").getAsString())
                .isEqualTo("lunch\n?");
        assertThat(cli.run("ann peers big --tag ops")).containsExactly("ben UNKNOWN ops Big Ben");
        assertThat(cli.run("ann presence ann ben")).containsExactly("ann ONLINE -", "ben UNKNOWN -");
        cli.run("ben profile remove");
        assertThat(cli.run("ben profile")).contains("listed false", "presence_hidden true");
        assertThat(cli.run("ann peers big")).isEmpty();
    }

    @Test
    @Tag("long")
    void theShellHandlesRequestsQueuesAndOtherDevices() {
        Terminal cli = new Terminal(ROUTER, data).register("sam", "tia");
        try (ShellProcess sam = cli.start("sam shell --activity --timeout 60s");
                ShellProcess tia = cli.start("tia shell")) {
            sam.type("REQUEST tia ready?");
            tia.awaitLine("sam : ready?");
            tia.type("REPLY sam -yes", "Sent");
            sam.awaitLine("tia : -yes");
            sam.type("PRESENCE tia", "tia ONLINE -");
            sam.type("CONVERSATIONS").type("PEERS nobody");

            sam.type("CREATE_QUEUE chores", "Queue chores created");
            tia.type("JOIN_QUEUE chores", "Joined chores");
            sam.type("SEND_MSG chores dishes", "Sent");
            sam.type("QUEUE_INFO chores", "ready 1");
            cli.run("tia queue work chores -n 1 --exec sh -- -c", "exit 65");
            sam.awaitLine("Not delivered, failed: tia, attempt 1: exit status 65");
            sam.type("DEAD_LETTERS chores");

            cli.run("sam send tia from the phone");
            sam.awaitLine("Sent to tia from another device : from the phone");
            try (PeerLinkClient typist = PeerLinkClient.builder()
                    .servers(ROUTER.servers())
                    .identity(Identity.generate("uma"))
                    .build()
                    .connect()) {
                typist.send(OutgoingMessage.text("sam", "hello"));
                typist.chat().typing("sam", true).join();
                sam.awaitLine("uma is typing");
            }
            assertThat(Terminal.finish(sam, 0).output())
                    .containsOnlyOnce("tia : -yes")
                    // A reply stops counting as unread once its own acknowledgement commits.
                    .anyMatch(line -> line.matches("tia [01] \\S+ tia : -yes"))
                    .anyMatch(line -> line.endsWith(" sam tia 1 \"exit status 65\" dishes"));
        }
    }

    @Test
    void anEditKeepsTheContentTypeUnlessItGivesOne() {
        Terminal cli = new Terminal(ROUTER, data).register("jay");
        cli.run("jay send jay 1 --content-type application/json");

        cli.run("jay edit jay/1 2");
        try (ShellProcess shell = cli.start("jay shell")) {
            shell.type("EDIT jay/1 3", "Edited jay/1");
            Terminal.finish(shell, 0);
        }
        assertThat(cli.json("jay history jay").toString())
                .contains("\"content_type\":\"application/json\"", "\"text\":\"3\"");

        cli.run("jay edit jay/1 a,b --content-type text/csv");
        assertThat(cli.json("jay history jay").get("content_type").getAsString())
                .isEqualTo("text/csv");
    }

    @Test
    @Tag("long")
    void editsReactsMutesAndExports() {
        Terminal cli = new Terminal(ROUTER, data).register("eve");
        cli.run("eve group create club --retention 1h --title", "The \u202eClub");
        cli.run("eve send club helo");
        String revision = cli.json("eve changes club").get("revision").getAsString();

        assertThat(cli.run("eve edit club/1 hello")).containsExactly("Edited club/1");
        assertThat(cli.fail(1, "eve react club/1", "a b")).contains("without spaces");
        cli.run("eve react club/1 a");
        cli.run("eve mute club --for 1h");
        cli.run("eve profile set --display-name Evelyn");
        assertThat(cli.run("eve profile set --no-listed")).containsExactly("Unlisted eve");
        assertThat(cli.run("eve profile show")).anyMatch(line -> line.contains("Evelyn"));
        try (ShellProcess shell = cli.start("eve shell --activity")) {
            shell.type("REACT club/1 -1", "Reacted to club/1 with -1");
            shell.awaitLine("A message changed; see HISTORY club");
            shell.type("ENCRYPT on").type("EDIT club/1 secret");
            assertThat(Terminal.finish(shell, 2).output()).anyMatch(line -> line.contains("cannot be encrypted"));
        }

        assertThat(cli.run("eve history club --after 0").get(0)).matches("club/1 \\S+ eve NONE hello");
        assertThat(cli.run("eve changes club --since", revision).get(0)).endsWith("Z a=1,-1=1 - hello");
        assertThat(cli.run("eve group info club")).contains("title The \ufffdClub", "retention_ms 3600000");
        assertThat(String.join("\n", cli.run("eve export")))
                .contains(
                        "\"listed\":false",
                        "\"edited_at\":",
                        "{\"type\":\"muted\",\"conversation\":\"club\",\"until\":",
                        "{\"type\":\"reacted\",\"id\":\"club/1\",\"key\":\"-1\"}");
    }
}
