package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.testkit.internal.EmbeddedRouter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code peerlink import} and {@code peerlink export --issuer}. */
@Tag("parallel")
@Tag("extended")
final class ImportExportIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @TempDir
    private Path directory;

    /** A router with a back end. */
    private final class Site implements AutoCloseable {
        private final EmbeddedRouter router = EmbeddedRouter.start(SHOP.config(), "retention.max = 3650d");
        private final WebClient api;

        private Site(String backEnd) {
            WebClient operator = WebClient.of(router.webAddress());
            api = operator.register(backEnd);
            operator.put("/v1/peers/" + backEnd + "/grant", "{'issuer':'shop'}").expect(204);
        }

        private ProcessBuilder command(String... arguments) {
            ProcessBuilder command = ShellProcess.prepare(List.of(router.address()), directory, arguments);
            command.command().addAll(List.of("--issuer", "shop"));
            command.environment().put("PEERLINK_TOKEN", api.token());
            return command;
        }

        private CommandResult run(String input, String... arguments) throws IOException, InterruptedException {
            return CommandResult.run(command(arguments), directory, input.getBytes(StandardCharsets.UTF_8));
        }

        private long storedMessages() {
            return api.get("/v1/issuers/shop/changes?limit=1000").column("groups", "last").stream()
                    .mapToLong(Long::parseLong)
                    .sum();
        }

        @Override
        public void close() {
            router.close();
        }
    }

    @Test
    void anOperatorImportsOnlyThroughANameWhoseKeyItHas() throws Exception {
        byte[] file = message("t-1", "ann", 0, "hello").getBytes(StandardCharsets.UTF_8);
        ProcessBuilder init = ShellProcess.prepare(List.of(), directory, "operator", "init", "ann");
        String entry =
                CommandResult.run(init, directory, new byte[0]).assertStatus(0).output();
        String operators = "access {\n" + entry + "}";

        EmbeddedRouter own = EmbeddedRouter.start(SHOP.config(), operators);
        EmbeddedRouter taken = EmbeddedRouter.start(SHOP.config(), operators);
        try {
            WebClient otherPeer = WebClient.of(taken.webAddress()).register("shop-import");

            assertThat(importAsOperator(taken, file).assertStatus(7).errors())
                    .contains("its key is not on this machine");
            assertThat(importAsOperator(own, file).assertStatus(0).output()).contains("imported 1");
            assertThat(importAsOperator(own, file).assertStatus(0).output()).contains("imported 0");
            assertThat(importAsOperator(taken, file).status()).isNotZero();
            otherPeer.get("/v1/issuers/shop/changes").expect(403);
        } finally {
            own.close();
            taken.close();
        }
    }

    private CommandResult importAsOperator(EmbeddedRouter router, byte[] file) throws Exception {
        String[] arguments = {"import", "-", "--issuer", "shop", "--operator", "ann"};
        return CommandResult.run(
                ShellProcess.prepare(List.of(router.address()), directory, arguments), directory, file);
    }

    private static String message(String group, String sender, int second, String text) {
        return "{\"type\":\"message\",\"group\":\"%s\",\"sender\":\"%s\",\"sent_at\":\"%s\",\"text\":\"%s\"}\n"
                .formatted(group, sender, Instant.ofEpochSecond(1_600_000_000 + second), text);
    }

    private static List<String> column(String lines, String... fields) {
        return lines.lines()
                .map(line -> WebResponse.values(JsonParser.parseString(line).getAsJsonObject(), fields))
                .toList();
    }

    @Test
    void anExportMovesToANewClusterUnchanged() throws Exception {
        String first;
        try (Site old = new Site("api")) {
            old.run(
                            message("past", "auth0|7", 1, "Zoë 👍\\nline") + message("past", "cyd", 2, "erase me")
                                    + "{\"type\":\"group\",\"group\":\"past\",\"retention\":\"365d\"}",
                            "import",
                            "-")
                    .assertStatus(0);
            old.api
                    .put("/v1/issuers/shop/users/ann", "{'display_name':'Ann Lee','tags':['gold'],'listed':false}")
                    .expect(200);
            old.api
                    .put(
                            "/v1/issuers/shop/groups/live",
                            "{'members':['ann','auth0|7'],'title':'Late parcel','history':'shared'}")
                    .expect(200);
            old.api
                    .post(
                            "/v1/groups/live/members",
                            "{'names':['"
                                    + old.api
                                            .put("/v1/issuers/shop/users/bob", "{}")
                                            .text("name") + "'],'role':'admin'}")
                    .expect(200);
            WebClient ann = old.api.as(SHOP.valid("ann"));
            ann.send("live", "Where is it?", "PeerLink-Header-Source", "web").expect(201);
            old.api
                    .send("live?in_reply_to=live/1", "{}", "Content-Type", "application/json")
                    .expect(201);
            ann.request("POST", "/v1/conversations/live/messages", new byte[] {-1, 0}, "Content-Type", "image/png")
                    .expect(201);
            ann.send("live", "oops").expect(201);
            ann.delete("/v1/conversations/live/messages/4").expect(200);
            first = old.run("", "export").assertStatus(0).output();
        }

        try (Site fresh = new Site("api")) {
            fresh.run(first, "import", "-").assertStatus(0);

            String second = fresh.run("", "export").assertStatus(0).output();
            assertThat(second.replace("\"imported\":true,", "")).isEqualTo(first.replace("\"imported\":true,", ""));
            assertThat(column(second, "type")).filteredOn("message"::equals).hasSize(6);
            WebClient user = fresh.api.as(SHOP.valid("auth0|7"));
            assertThat(user.get("/v1/conversations").column("conversations", "name", "unread"))
                    .containsExactly("live 0");
        }
    }

    @Test
    void anImportThatIsKilledAndRepeatedStoresEachMessageOnce() throws Exception {
        int total = 12_000;
        StringBuilder lines = new StringBuilder();
        IntStream.range(0, total)
                .forEach(number -> lines.append(message(
                        number % 3 == 0 ? "large" : "room-" + number % 600,
                        "user-" + number % 50,
                        number / 2,
                        "text " + number)));
        IntStream.range(0, 600)
                .forEach(room -> lines.append(
                        "{\"type\":\"member\",\"group\":\"room-" + room + "\",\"user\":\"user-" + room % 50 + "\"}\n"));
        Files.writeString(directory.resolve("in.jsonl"), lines);
        String file = directory.resolve("in.jsonl").toString();

        try (Site site = new Site("api")) {
            for (Callable<Boolean> moment : List.<Callable<Boolean>>of(
                    () -> site.api.get("/v1/issuers/shop/users/user-0").status() == 200,
                    () -> site.storedMessages() > 0,
                    () -> site.storedMessages() > total / 2,
                    () -> site.storedMessages() == total)) {
                try (ShellProcess process = ShellProcess.start(site.command("import", file))) {
                    await().pollInterval(Duration.ofMillis(5)).until(moment);
                    process.kill();
                }
            }
            site.run("", "import", file).assertStatus(0);

            String exported = site.run("", "export").assertStatus(0).output();
            String[] fields = {"group", "sender", "sent_at", "text", "user"};
            assertThat(column(exported, fields).stream()
                            .filter(line -> line.contains(" "))
                            .sorted()
                            .toList())
                    .isEqualTo(
                            column(lines.toString(), fields).stream().sorted().toList());
        }
    }

    @Test
    void anInvalidOrForeignFileChangesNothing() throws Exception {
        try (Site site = new Site("api")) {
            String valid = message("room", "ann", 1, "hello");
            assertThat(site.run(valid + "{", "import", "-").assertStatus(2).errors())
                    .contains("line 2");
            assertThat(site.run(valid, "import", "--check", "-").assertStatus(0).errors())
                    .contains("keep a message for good");
            site.api.get("/v1/issuers/shop/users/ann").expect(404);

            site.run(valid, "import", "-").assertStatus(0);
            CommandResult other =
                    site.run(message("room", "ann", 1, "other") + message("room", "ann", 2, "more"), "import", "-");
            assertThat(other.status()).isNotZero();
            assertThat(other.errors()).contains("already has other messages");
            assertThat(site.storedMessages()).isEqualTo(1);
        }
    }

    @Test
    void anExportWithAStateWritesOnlyTheChangesAndCanKeepFollowing() throws Exception {
        try (Site site = new Site("api")) {
            String state = directory.resolve("state").toString();
            site.run(message("one", "ann", 1, "hello") + message("two", "bob", 1, "hello"), "import", "-")
                    .assertStatus(0);
            site.run("", "export", "--state", state).assertStatus(0);
            assertThat(site.run("", "export", "--state", state).assertStatus(0).output())
                    .isEmpty();
            site.api.delete("/v1/conversations/one/messages/1").expect(200);

            try (ShellProcess follower = ShellProcess.start(site.command("export", "--state", state, "--follow"))) {
                await().until(() -> follower.output().size() == 2);
                site.api.delete("/v1/issuers/shop/users/bob").expect(202);

                await().untilAsserted(() -> assertThat(column(
                                String.join("\n", follower.output()), "type", "name", "group", "retracted", "erased"))
                        .containsExactly("user ann", "changed one true", "user bob true", "changed two true"));
                follower.signal("TERM");
                assertThat(follower.end()).isZero();
            }
        }
    }
}
