package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.JwtNames;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests name assignment: JWTs as login providers issue them, reserved names, recovery and repeated registrations. */
@Tag("parallel")
@Tag("extended")
final class IssuerNamesIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer STAFF = new TestIssuer("staff");

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own(
            SHOP.config(), STAFF.config("name-claim = preferred_username, reserved-prefix = \"staff-\""));

    private final WebClient web = ROUTER.web();

    @TempDir
    private Path home;

    @Test
    void subjectThatIsNotAValidNameGetsADerivedName() throws Exception {
        assertThat(nameOf(SHOP.valid("auth0|64f1c2"))).isEqualTo("shop.b7c5630e84819816cee6705ad8e0d60f");
        for (String subject : List.of("00u1AbCdEf", "00u1abcdef", "ann@example.com", "\u00e4".repeat(255))) {
            assertThat(nameOf(SHOP.valid(subject))).isEqualTo(JwtNames.of("shop", subject));
        }

        String name = JwtNames.of("shop", "ann@example.com");
        String jwt = SHOP.valid("ann@example.com");
        try (PeerLinkClient ann = PeerLinkClient.builder()
                .servers(ROUTER.servers())
                .jwt(name, () -> jwt)
                .build()
                .connect()) {
            ann.send(OutgoingMessage.text(name, "from Java"));
        }
        ProcessBuilder send = ShellProcess.prepare(ROUTER.servers(), home, "send", name, "from a script");
        send.environment().put("PEERLINK_TOKEN", jwt);
        CommandResult.run(send, home, new byte[0]).assertStatus(0);

        assertThat(web.as(jwt).get("/v1/inbox").column("items", "sender", "text"))
                .containsExactly(name + " from Java", name + " from a script");
    }

    @Test
    void theCommandLineTakesItsNameFromTheNameClaim() throws Exception {
        String jwt = STAFF.with("sub-9", "preferred_username", "fay");
        ProcessBuilder send = ShellProcess.prepare(ROUTER.servers(), home, "send", "fay", "hello");
        send.environment().put("PEERLINK_TOKEN", jwt);

        CommandResult.run(send, home, new byte[0]).assertStatus(0);

        ProcessBuilder listen = ShellProcess.prepare(ROUTER.servers(), home, "listen", "-n", "1");
        listen.environment().put("PEERLINK_TOKEN", jwt);
        assertThat(CommandResult.run(listen, home, new byte[0]).assertStatus(0).output())
                .contains("fay : hello");
    }

    @Test
    void scpNarrowsTheScopes() {
        WebClient reader = web.as(SHOP.with("reader", "scp", "receive"));

        reader.get("/v1/inbox").expect(200);
        reader.send("reader", "no").expect(403, "NOT_PERMITTED");
    }

    @Test
    void aNameHasOneSubjectUntilAnOperatorAssignsIt() throws Exception {
        WebClient first = web.as(STAFF.with("sub-1", "preferred_username", "dana"));
        WebClient second = web.as(STAFF.with("sub-2", "preferred_username", "dana"));
        first.get("/v1/me").expect(200);
        assertThat(second.get("/v1/me").expect(401, "BAD_TOKEN").text("detail")).contains("another sub");

        admin("assign", "dana", "--issuer", "staff", "--subject", "sub-2").assertStatus(0);

        first.get("/v1/me").expect(401, "BAD_TOKEN");
        second.get("/v1/me").expect(200);
    }

    @Test
    void onlyTheIssuerCreatesItsDerivedAndReservedNames() {
        WebClient squatter = web.register("squatter");
        String derived = JwtNames.of("staff", "Eve");
        for (String name : List.of(derived, "staff-eve")) {
            web.post("/v1/peers", "{'name':'" + name + "'}").expect(409, "NAME_TAKEN");
            squatter.post("/v1/groups", "{'name':'" + name + "'}").expect(409, "NAME_TAKEN");
            squatter.post("/v1/queues", "{'name':'" + name + "'}").expect(409, "NAME_TAKEN");
            web.as(SHOP.valid(name)).get("/v1/me").expect(401, "BAD_TOKEN");
        }
        WebClient impostor = web.as(STAFF.with("sub-3", "preferred_username", derived));
        impostor.get("/v1/me").expect(401, "BAD_TOKEN");

        assertThat(nameOf(STAFF.with("sub-4", "preferred_username", "Eve"))).isEqualTo(derived);
        assertThat(nameOf(STAFF.with("sub-5", "preferred_username", "staff-eve")))
                .isEqualTo("staff-eve");
        impostor.get("/v1/me").expect(401, "BAD_TOKEN");
    }

    @Test
    void anOperatorRecoversASquattedName() throws Exception {
        WebClient mallory = web.register("mallory");
        mallory.post("/v1/groups", "{'name':'newhire'}").expect(201);
        web.delete("/v1/names/newhire").expect(409, "NAME_TAKEN");
        mallory.delete("/v1/groups/newhire").expect(204);
        web.as(SHOP.valid("newhire")).get("/v1/me").expect(401, "BAD_TOKEN");

        admin("free", "newhire").assertStatus(0);
        web.put("/v1/peers/mallory/issuer", "{'issuer':'shoq'}").expect(400, "BAD_REQUEST");
        web.put("/v1/peers/mallory/issuer", "{'issuer':'shop'}").expect(204);

        assertThat(nameOf(SHOP.valid("newhire"))).isEqualTo("newhire");
        assertThat(nameOf(SHOP.valid("mallory"))).isEqualTo("mallory");
        mallory.get("/v1/me").expect(401, "BAD_TOKEN");
    }

    @Test
    void aRegistrationWithARandomKeyCanBeRepeated() {
        String key = UUID.randomUUID().toString();
        String token = register("retried", key).expect(201).text("token");

        assertThat(register("retried", key).expect(201).text("token")).isEqualTo(token);
        assertThat(nameOf(token)).isEqualTo("retried");
        register("retried", UUID.randomUUID().toString()).expect(409, "NAME_TAKEN");
    }

    @Test
    void aGuessableKeyDoesNotRevealTheToken() {
        register("short", "1").expect(201);
        register("short", "1").expect(409, "NAME_TAKEN");
        register("named", "registration-of-named-from-ci").expect(201);
        register("named", "registration-of-named-from-ci").expect(409, "NAME_TAKEN");
    }

    private WebResponse register(String name, String key) {
        return web.request("POST", "/v1/peers", "{\"name\":\"" + name + "\"}", "Idempotency-Key", key);
    }

    private String nameOf(String token) {
        return web.as(token).get("/v1/me").expect(200).text("name");
    }

    private CommandResult admin(String... arguments) throws Exception {
        ProcessBuilder command = ShellProcess.prepare(ROUTER.servers(), home, "admin");
        command.command().addAll(List.of(arguments));
        return CommandResult.run(command, home, new byte[0]);
    }
}
