package io.peerlink.integration.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A sign-in outlasts its browser's storage and its first lifetime. */
@Tag("extended")
final class StayingInIT {
    private static final String EXCHANGE = "/v1/sign-ins/cookie";
    private static final MailRelay RELAY = new MailRelay();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .with("access.issuers += { name = club, sign-in { link-lifetime = 2d, mail = true } }")
            .with("access.issuers += { name = firm, sign-in {} }")
            .with(RELAY.config("https://chat.example.com"))
            .with("web.origins = [\"*\"]");

    private final Club club = new Club(WebClient.of(CLUSTER.leader()));

    @Test
    void onlyOneRouteAndOnlyTheOwnOriginGetTheCookiesToken() {
        WebClient ann = club.member("Ann").web();
        WebClient nobody = club.operator();
        List<String> headers =
                ann.put("/v1/me/sign-in/cookie", "").expect(204).headers().allValues("Set-Cookie");
        assertThat(headers)
                .hasSize(2)
                .allSatisfy(header -> assertThat(header)
                        .startsWith("__Host-")
                        .contains("Secure", "SameSite=Strict", "Path=/")
                        .doesNotContain(ann.token()));
        assertThat(headers)
                .filteredOn(header -> header.toLowerCase(Locale.ROOT).contains("httponly"))
                .hasSize(1);
        List<String> halves = headers.stream()
                .map(header -> header.substring(0, header.indexOf(';')))
                .toList();
        halves.forEach(
                half -> nobody.request("POST", EXCHANGE, "", "Cookie", half).expect(204));
        String cookie = String.join("; ", halves);

        assertThat(nobody.request("POST", EXCHANGE, "", "Cookie", cookie)
                        .expect(200)
                        .text("token"))
                .isEqualTo(ann.token());
        nobody.post(EXCHANGE, "").expect(204);
        nobody.get("/v1/me", "Cookie", cookie).expect(401);
        nobody.request("POST", EXCHANGE, "", "Cookie", cookie, "Sec-Fetch-Site", "same-site")
                .expect(403);
        ann.request("PUT", "/v1/me/sign-in/cookie", "", "Sec-Fetch-Site", "cross-site")
                .expect(403);

        assertThat(ann.request("DELETE", "/v1/me/sign-in", "", "Cookie", cookie)
                        .expect(204)
                        .header("Set-Cookie"))
                .contains("Max-Age=0");
        nobody.request("POST", EXCHANGE, "", "Cookie", cookie).expect(401, "BAD_TOKEN");
    }

    @AfterAll
    static void stop() throws IOException {
        RELAY.close();
    }

    @Test
    void knownAndUnknownAddressesGetTheSameAnswersUnderTheSameLimits() {
        Club.Member ann = club.member("Ann");
        Club.Member ben = club.member("Ben");
        String unknown = Club.unique("s") + "@example.com";
        club.operator().put("/v1/peers/" + ann.name() + "/suspension", "").expect(200);
        for (String address : List.of(unknown, ann.address(), ben.address())) {
            assertThat(Stream.generate(() -> club.askForLink(address)).limit(3))
                    .allMatch(answer -> answer.status() == 202 && answer.body().equals("{}\n"));
            club.askForLink(address).expect(429, "RATE_LIMITED");
        }

        Map<Integer, Long> statuses = IntStream.range(0, 1_000)
                .mapToObj(i -> club.askForLink(i + unknown).status())
                .collect(Collectors.groupingBy(status -> status, Collectors.counting()));

        // The requests above have taken 12 of this client's 30.
        assertThat(statuses).isEqualTo(Map.of(202, 18L, 429, 982L));
        RELAY.awaitMail(ben.address(), 3);
        assertThat(RELAY.to(unknown)).isEmpty();
        assertThat(RELAY.to(ann.address())).isEmpty();
        club.askForLink("ann@example.com\\r\\nBcc: eve@example.org").expect(400, "BAD_ADDRESS");
    }

    @Test
    void aMailboxThatCannotSignInGetsNoExcerptsAfterTheLastSignIn() {
        WebClient operator = club.operator();
        List<Club.Member> staff = Stream.of("left@example.com", "stays@example.com")
                .map(address -> {
                    String name = operator.put("/v1/issuers/firm/users/" + address, "{}")
                            .expect(200)
                            .text("name");
                    WebClient web = club.redeem(
                            operator.post("/v1/sign-in-links", "{'issuer':'firm','subjects':['" + name + "']}")
                                    .column("links", "secret")
                                    .getFirst());
                    web.put("/v1/me/address", "{'address':'" + address + "'}").expect(200);
                    return new Club.Member(name, address, web);
                })
                .toList();
        Club.Member left = staff.getFirst();
        Club.Member stays = staff.getLast();
        left.web().send(stays.name() + "?delay=2s", "later").expect(202);
        left.web().delete("/v1/me/sign-in").expect(204);

        stays.say(left.name(), "a secret");

        RELAY.awaitMail(stays.address(), 1);
        assertThat(RELAY.to(left.address())).isEmpty();
    }

    @Test
    void aUseExtendsASignInToTheConfiguredLifetime() throws IOException {
        WebClient ann = club.member("Ann").web();
        Path config = CLUSTER.leader().config();

        Files.writeString(config, Files.readString(config).replace("link-lifetime = 2d", "link-lifetime = 30d"));
        CLUSTER.restartGracefully(CLUSTER.leader());

        await().until(() -> Instant.parse(ann.get("/v1/sign-ins")
                        .expect(200)
                        .column("sign_ins", "expires_at")
                        .getFirst())
                .isAfter(Instant.now().plus(Duration.ofDays(29))));
    }
}
