package io.peerlink.integration.signin;

import static io.peerlink.integration.signin.SignIns.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.FileSearch;
import io.peerlink.integration.support.SecretFiles;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Signing in through a provider that returns wrong ID tokens or fails, and the checks that name such faults. */
@Tag("parallel")
@Tag("extended")
final class ProviderFaultsIT {
    private static final String REDIRECT = "http://localhost/chat/";
    private static final String SECRET = "s3cr+t /&=";
    private static final Path SECRET_FILE = secretFile(SECRET + "\r\n");

    @AutoClose
    private static final FaultyProvider PROVIDER = new FaultyProvider(SECRET);

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .with(issuer("club", "sign-in.admit = everyone"))
            .with(issuer("circle", ""))
            .with(issuer("firm", "sign-in.admit = [example.com, Example-IT.co.uk]"))
            .with(issuer("announcing", ""))
            .with(issuer("symmetric", ""))
            .with(issuer("rival", ""))
            .with(issuer("logins", "name-claim = preferred_username, sign-in.admit = everyone"))
            .with(issuer(
                    "both",
                    "name-claim = preferred_username, audience = peerlink, algorithms = [EdDSA], jwks-url = \""
                            + PROVIDER.iss("both") + "/keys\""))
            .with(issuer("undiscovered", ""))
            .with(issuer("keyless", ""));

    private final WebClient web = WebClient.of(CLUSTER.leader());

    private static Path secretFile(String text) {
        try {
            return Files.writeString(SecretFiles.create(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String issuer(String name, String settings) {
        return "access.issuers += { name = %s, iss = \"%s\", sign-in { client-id = peerlink, client-secret-file = \"%s\" }\n%s }"
                .formatted(name, PROVIDER.iss(name), SECRET_FILE, settings);
    }

    @AfterEach
    void heal() {
        PROVIDER.heal();
    }

    @Test
    void aVerifiedAddressOpensTheImportedAccountWhateverItsCase() {
        String name = user(web, "club", "Cat@Example.com", "");

        WebResponse signIn = signIn("club", person("cat@example.com", "name", "Cat\nStevens", "scope", "openid"))
                .expect(201);

        assertThat(signIn.text("name")).isEqualTo(name);
        assertThat(Duration.between(Instant.parse(signIn.text("created_at")), Instant.parse(signIn.text("expires_at"))))
                .hasDays(30);
        assertThat(web.as(signIn.text("token")).get("/v1/peers?prefix=stev").column("peers", "display_name"))
                .containsExactly("Cat Stevens");
        assertThat(signIn("club", person("cat@example.com", "email", "CAT@example.com"))
                        .text("name"))
                .isEqualTo(name);
        signIn("club", person("cat@example.com", "sub", "another")).expect(403, "NOT_PERMITTED");
    }

    @Test
    void aStrangerGetsNoAccountAndLeavesNoTrace() throws IOException {
        String member = user(web, "circle", "member@example.com", "");

        signIn("circle", person("stranger@example.com", "name", "Stray Stranger"))
                .expect(403, "INVITE_NEEDED");

        assertThat(signIn("circle", person("member@example.com")).expect(201).text("name"))
                .isEqualTo(member);
        assertThat(FileSearch.containing(CLUSTER.leader().data(), "Stray Stranger"))
                .isEmpty();
    }

    @Test
    void aStrangersBearerJwtCreatesNoAccountEither() {
        web.as(PROVIDER.jwt("both", person("sly@example.com", "preferred_username", "sly")))
                .get("/v1/me")
                .expect(403, "INVITE_NEEDED");
    }

    @Test
    void anInvitationAdmitsANewUserOnceAndAMemberDoesNotUseIt() {
        String invitation = invitation("circle");
        user(web, "circle", "old@example.com", "");

        invited("circle", "old@example.com", invitation).expect(201);
        WebResponse first = invited("circle", "ida@example.com", invitation).expect(201);

        assertThat(first.text("method")).isEqualTo("provider");
        invited("circle", "late@example.com", invitation).expect(403, "INVITE_INVALID");
        assertThat(signIn("circle", person("ida@example.com")).expect(201).text("name"))
                .isEqualTo(first.text("name"));
    }

    @Test
    void onlyTheIssuersOwnLinkForNewUsersIsAnInvitation() {
        user(web, "circle", "host@example.com", "");

        for (String other : List.of(invitation("rival"), SignIns.link(web, "circle", "host@example.com"), "pll_0")) {
            invited("circle", "gatecrasher@example.com", other).expect(403, "INVITE_INVALID");
        }
    }

    @Test
    void listedDomainsAdmitTheirAddressesAndStaySecret() {
        signIn("firm", person("amy@EXAMPLE.com")).expect(201);
        signIn("firm", person("bo@example-it.co.uk")).expect(201);

        for (String address : List.of("x@notexample.com", "x@sub.example.com", "example.com@evil.test")) {
            assertThat(signIn("firm", person(address))
                            .expect(403, "INVITE_NEEDED")
                            .body())
                    .doesNotContain("example");
        }
        invited("firm", "guest@elsewhere.test", invitation("firm")).expect(201);
    }

    @Test
    void aBoundUserStaysWhenTheProviderStopsVerifyingAddresses() {
        String name = signIn("club", person("val@example.com")).expect(201).text("name");

        assertThat(signIn("club", person("val@example.com", "email_verified", false))
                        .expect(201)
                        .text("name"))
                .isEqualTo(name);
    }

    @Test
    void theLogSaysWhetherTheFlagWasAbsentOrFalse() throws IOException {
        signIn("rival", person("f@example.com", "email_verified", false)).expect(403, "EMAIL_UNVERIFIED");
        signIn("rival", Map.of("sub", "1", "email", "a@example.com")).expect(403, "EMAIL_UNVERIFIED");

        assertThat(Files.readString(CLUSTER.leader().log()))
                .contains("email_verified is false", "email_verified is absent", "accept-unverified");
    }

    @Test
    void aCodeOfAnotherProviderIsNotPassedOn() {
        WebResponse start = start("club").expect(200);
        String code = PROVIDER.login(start.text("url"), person("mix@example.com"));

        finish("club", code, start.text("verifier"), "iss", PROVIDER.iss("rival"))
                .expect(401, "BAD_SIGN_IN");

        assertThat(PROVIDER.isUnused(code)).isTrue();
        finish("club", code, start.text("verifier"), "iss", PROVIDER.iss("club"))
                .expect(201);
    }

    @Test
    void aProviderThatAnnouncesIssMustSendIt() {
        PROVIDER.announce("announcing", "authorization_response_iss_parameter_supported", true);
        user(web, "announcing", "ann@example.com", "");

        signIn("announcing", person("ann@example.com")).expect(401, "BAD_SIGN_IN");
        signIn("announcing", person("ann@example.com"), "iss", PROVIDER.iss("announcing"))
                .expect(201);
    }

    @Test
    void aMisconfiguredProviderIsNotReportedAsAnExpiredCode() {
        PROVIDER.answer("/club/token", 401, "{\"error\":\"access_denied\"}");
        signIn("club", person("new@example.com")).expect(503, "PROVIDER_UNAVAILABLE");

        // The header is {"alg":"HS256"}.
        PROVIDER.answer("/symmetric/token", 200, "{\"id_token\":\"eyJhbGciOiJIUzI1NiJ9.e30.c2lnbmF0dXJl\"}");
        signIn("symmetric", person("new@example.com")).expect(503, "PROVIDER_UNAVAILABLE");
    }

    @Test
    void anAddressThatIsNotVerifiedOpensNoAccount() {
        String name = user(web, "club", "kim@example.com", "");
        String login = user(web, "logins", "kim@example.com", "");

        signIn("club", person("kim@example.com", "email_verified", false)).expect(403, "EMAIL_UNVERIFIED");
        signIn("club", Map.of("sub", "1", "email", "kim@example.com")).expect(403, "EMAIL_UNVERIFIED");
        signIn("club", person(name)).expect(403, "EMAIL_UNVERIFIED");
        signIn("logins", person("mal@example.com", "preferred_username", "kim@example.com"))
                .expect(403, "EMAIL_UNVERIFIED");
        signIn("logins", person("mal@example.com", "preferred_username", login)).expect(403, "EMAIL_UNVERIFIED");
        assertThat(signIn("club", person("\u212Aim@example.com")).expect(201).text("name"))
                .isNotEqualTo(name);
    }

    @Test
    void aWrongCodeOrIdTokenGetsOneRefusalAndWritesNothing() throws IOException {
        String address = "wrong@example.com";
        List<WebResponse> refusals = new ArrayList<>();
        for (Map<String, Object> claims : List.of(
                person(address, "nonce", "another"),
                person(address, "aud", "another"),
                person(address, "aud", List.of("peerlink", "another")),
                person(address, "azp", "another"),
                person(address, "iss", PROVIDER.iss("rival")),
                person(address, "exp", Instant.now().getEpochSecond() - 1),
                person(address, "sub", ""))) {
            refusals.add(signIn("club", claims));
        }
        // Without a key id, a wrong signature may mean a new key, which the router downloads at most every 5 s.
        assertThat(signIn("club", person(address, "forged", true)).text("code"))
                .isIn("BAD_SIGN_IN", "PROVIDER_UNAVAILABLE");
        WebResponse start = start("club").expect(200);
        refusals.add(finish("club", "guessed", start.text("verifier")));
        refusals.add(finish(
                "club",
                PROVIDER.login(start.text("url"), person(address)),
                start("club").text("verifier")));
        refusals.add(finish("rival", PROVIDER.login(start.text("url"), person(address)), start.text("verifier")));
        String code = PROVIDER.login(start.text("url"), person("once@example.com"));
        finish("club", code, start.text("verifier")).expect(201);
        refusals.add(finish("club", code, start.text("verifier")));

        assertThat(refusals.stream()
                        .map(response -> response.expect(401, "BAD_SIGN_IN").body())
                        .distinct())
                .hasSize(1);
        web.post("/v1/sign-in-links", "{'issuer':'club','subjects':['" + address + "']}")
                .expect(404, "UNKNOWN_NAME");
        assertThat(FileSearch.containing(CLUSTER.directory(), code)).isEmpty();
    }

    @Test
    void aSuspendedOrLockedUserCannotSignIn() {
        String name = signIn("club", person("lou@example.com")).expect(201).text("name");

        web.put("/v1/peers/" + name + "/suspension", "").expect(200);
        signIn("club", person("lou@example.com")).expect(403, "SUSPENDED");
        web.delete("/v1/peers/" + name + "/suspension");
        web.post("/v1/peers/" + name + "/lock", "{}").expect(201);
        signIn("club", person("lou@example.com")).expect(403, "NOT_PERMITTED");
    }

    @Test
    void aUserNameThatSpellsADerivedNameDoesNotTakeItsReleasedAccount() {
        String name = signIn("logins", person("pia@example.com", "preferred_username", "pia@example.com"))
                .expect(201)
                .text("name");
        web.put("/v1/peers/" + name + "/issuer", "{'issuer':'logins'}").expect(204);

        signIn("logins", person("mal@example.com", "preferred_username", name)).expect(403, "EMAIL_UNVERIFIED");
    }

    @Test
    void aBearerJwtNeedsAVerifiedAddressIfItsIssuerHasAProvider() {
        String name = user(web, "both", "ann@example.com", "");
        Function<Map<String, Object>, WebResponse> present =
                claims -> web.as(PROVIDER.jwt("both", claims)).get("/v1/me");

        present.apply(person("mal@example.com", "preferred_username", "ann@example.com"))
                .expect(401, "BAD_TOKEN");
        present.apply(Map.of("sub", "mal", "email", "ann@example.com", "preferred_username", "ann@example.com"))
                .expect(401, "BAD_TOKEN");
        assertThat(present.apply(person("ann@example.com", "preferred_username", "Ann@example.com"))
                        .text("name"))
                .isEqualTo(name);
    }

    @Test
    void aRepeatedCodeDoesNotReviveAnEndedSignIn() {
        WebResponse start = start("club").expect(200);
        String request = "{\"issuer\":\"club\",\"redirect_uri\":\"%s\",\"code\":\"%s\",\"verifier\":\"%s\"}"
                .formatted(
                        REDIRECT, PROVIDER.login(start.text("url"), person("rex@example.com")), start.text("verifier"));
        String key = UUID.randomUUID().toString();
        WebResponse first = web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", key)
                .expect(201);
        web.delete("/v1/peers/" + first.text("name") + "/sign-ins").expect(204);

        assertThat(web.request("POST", "/v1/sign-ins", request, "Idempotency-Key", key)
                        .body())
                .isEqualTo(first.body());
        assertThat(web.get("/v1/peers/" + first.text("name") + "/sign-ins").objects("sign_ins"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aFaultyProviderGetsABoundedWaitAndDisturbsNobody(FaultyProvider.Fault fault) {
        WebClient signedIn =
                web.as(signIn("club", person("stays@example.com")).expect(201).text("token"));
        PROVIDER.fail("/club/token", fault);
        PROVIDER.fail("/keyless/keys", fault);
        PROVIDER.fail("/undiscovered/.well-known/openid-configuration", fault);

        List<CompletableFuture<WebResponse>> attempts = Stream.<Supplier<WebResponse>>of(
                        () -> signIn("club", person("new@example.com")),
                        () -> signIn("keyless", person("new@example.com")),
                        () -> start("undiscovered"))
                .map(call -> CompletableFuture.supplyAsync(call, task -> new Thread(task).start()))
                .toList();

        await().atMost(Duration.ofSeconds(15)).until(() -> {
            signedIn.get("/v1/conversations").expect(200);
            return attempts.stream().allMatch(CompletableFuture::isDone);
        });
        attempts.forEach(attempt -> attempt.join().expect(503, "PROVIDER_UNAVAILABLE"));
        assertThat(PROVIDER.redirectsFollowed()).isZero();
        assertThat(web.get("/v1/sign-in-methods").column("issuers", "issuer", "provider"))
                .contains("club 127.0.0.1");
    }

    @Test
    void theCheckNamesAWrongIssAWrongSecretAnUnreachableProviderAndTheRedirect(@TempDir Path directory)
            throws Exception {
        PROVIDER.fail("/down/.well-known/openid-configuration", FaultyProvider.Fault.DOWN);
        PROVIDER.fail("/missing/.well-known/openid-configuration", FaultyProvider.Fault.MISSING);
        PROVIDER.answer("/denying/token", 401, "{\"error\":\"access_denied\"}");
        PROVIDER.answer("/empty/keys", 200, "{}");
        PROVIDER.announce("hs", "id_token_signing_alg_values_supported", List.of("HS256"));
        PROVIDER.announce("flagless", "claims_supported", List.of("sub", "email"));
        Path config = Files.writeString(
                directory.resolve("peerlink.conf"),
                Files.readString(CLUSTER.leader().config())
                        + Stream.of(
                                        "access.issuers = []",
                                        "web.urls = [\"https://chat.example.com\"]",
                                        issuer("good", ""),
                                        issuer("slash", "iss = \"" + PROVIDER.iss("slash") + "/\""),
                                        issuer("down", ""),
                                        issuer("denying", ""),
                                        issuer("empty", ""),
                                        issuer("hs", ""),
                                        issuer("flagless", ""),
                                        issuer("missing", ""),
                                        issuer("secret", "sign-in.client-secret-file = \"" + secretFile("wrong") + '"'))
                                .collect(Collectors.joining("\n", "\npeerlink {\n", "\n}\n")));

        for (List<String> command : List.of(List.of("config", "check"), List.of("doctor", "-c"))) {
            ProcessBuilder process = new ProcessBuilder(
                            Distribution.home().resolve("bin/peerlink").toString(),
                            command.get(0),
                            command.get(1),
                            config.toString())
                    .redirectErrorStream(true);
            Process running = process.start();
            String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(running.waitFor()).as(output).isNotZero();
            assertThat(output)
                    .contains("\"good\": the provider at " + PROVIDER.iss("good") + " answers")
                    .contains("but the provider calls itself \"" + PROVIDER.iss("slash") + '"')
                    .contains("\"missing\": iss names no provider")
                    .contains("\"down\": the provider is unreachable")
                    .contains("\"secret\": the provider refuses client-id or the client secret")
                    .contains("\"denying\": the provider refuses client-id or the client secret")
                    .contains("\"empty\": the provider publishes no usable signature key")
                    .contains("\"hs\": the provider signs ID tokens only with [HS256]")
                    .contains("\"flagless\": the provider does not list the claim email_verified")
                    .contains("\"good\": the provider does not announce the response parameter iss")
                    .contains("register the redirect address https://chat.example.com/chat/");
        }
    }

    /** Returns the claims of a person with this verified address, and further names and values. */
    private static Map<String, Object> person(String address, Object... further) {
        Map<String, Object> claims =
                new HashMap<>(Map.of("sub", "id of " + address, "email", address, "email_verified", true));
        for (int i = 0; i < further.length; i += 2) {
            claims.put((String) further[i], further[i + 1]);
        }
        return claims;
    }

    private String invitation(String issuer) {
        return SignIns.links(web, "{'issuer':'%s','new_users':1}".formatted(issuer))
                .getFirst();
    }

    private WebResponse invited(String issuer, String address, String invitation) {
        return signIn(issuer, person(address), "invitation", invitation);
    }

    private WebResponse signIn(String issuer, Map<String, Object> claims, String... field) {
        WebResponse start = start(issuer).expect(200);
        return finish(issuer, PROVIDER.login(start.text("url"), claims), start.text("verifier"), field);
    }

    private WebResponse start(String issuer) {
        return web.post("/v1/sign-ins/start", "{'issuer':'%s','redirect_uri':'%s'}".formatted(issuer, REDIRECT));
    }

    /** @param field the name and value of a further field, if any */
    private WebResponse finish(String issuer, String code, String verifier, String... field) {
        String further = field.length == 0 ? "" : ",'" + field[0] + "':'" + field[1] + "'";
        return web.post(
                "/v1/sign-ins",
                "{'issuer':'%s','redirect_uri':'%s','code':'%s','verifier':'%s'%s}"
                        .formatted(issuer, REDIRECT, code, verifier, further));
    }
}
