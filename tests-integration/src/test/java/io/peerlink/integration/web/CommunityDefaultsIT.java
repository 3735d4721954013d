package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a community's users get without further settings, over HTTP. A time to live of one second stands for the default of 30 days. */
@Tag("parallel")
@Tag("extended")
final class CommunityDefaultsIT {
    private static final TestIssuer CLUB = new TestIssuer("club");

    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own(
            CLUB.config("sign-in {}, scopes = [send, receive, self], join-public-groups = true, manage-rooms = true"),
            "limits.ttl = 1s",
            "tick = 100ms");

    private static WebClient user(String name) {
        WebClient user = ROUTER.web().as(CLUB.valid(name));
        user.get("/v1/me").expect(200);
        return user;
    }

    private static WebResponse createChannel(WebClient user, String name) {
        return user.post("/v1/groups", "{'name':'%s','channel':true}".formatted(name));
    }

    @Test
    void messagesStayUnreadAfterTheDefaultTimeToLive() {
        WebClient away = user("away");
        WebClient sender = user("sender");
        sender.post("/v1/conversations/away/messages?ttl=1s", "'only now'").expect(201);
        List.of("one", "two", "three").forEach(text -> sender.send("away", text).expect(201));
        await().until(() ->
                sender.get("/v1/conversations/away/messages/4/status").body().contains("EXPIRED"));

        assertThat(away.get("/v1/conversations").column("conversations", "unread", "first_unread"))
                .containsExactly("3 2");
        away.post("/v1/conversations/sender/read", "{'up_to':4}");
        assertThat(away.get("/v1/conversations").column("conversations", "unread"))
                .containsExactly("0");
    }

    @Test
    void oneUserCannotBuryTheLargestChannel() {
        WebClient spammer = user("spammer");
        createChannel(user("owner"), "zoo").expect(201);
        spammer.post("/v1/groups/zoo/join", "").expect(204);
        IntStream.range(0, 20)
                .forEach(number -> createChannel(spammer, "a" + number).expect(201));

        WebResponse refusal = createChannel(spammer, "a20").expect(429, "RATE_LIMITED");

        assertThat(Integer.parseInt(refusal.header("Retry-After"))).isBetween(60 * 60, 72 * 60);
        WebResponse first = spammer.get("/v1/groups?public=true&order=members&limit=2");
        assertThat(first.column("groups", "group")).containsExactly("zoo", "a0");
        assertThat(spammer.get("/v1/groups?public=true&order=members&limit=1&after=" + first.text("cursor"))
                        .column("groups", "group"))
                .containsExactly("a1");
    }

    @Test
    void guestFindsOnlyItsOwnRoomsAndThePeopleInThem() {
        WebClient operator = ROUTER.web();
        operator.put("/v1/issuers/club/users/pat", "{'display_name':'Pat Partner'}")
                .expect(200);
        operator.put("/v1/issuers/club/users/pia", "{'display_name':'Pia Private'}")
                .expect(200);
        operator.put("/v1/issuers/club/users/gus", "{'role':'guest'}").expect(200);
        operator.put("/v1/issuers/club/groups/project", "{'channel':true,'members':['pat','gus']}")
                .expect(200);
        user("pat").send("project", "the plan").expect(201);
        WebClient guest = user("gus");

        assertThat(guest.get("/v1/peers?prefix=p").column("peers", "peer")).containsExactly("pat");
        assertThat(guest.get("/v1/peers?names=pat,pia").column("peers", "peer")).containsExactly("pat");
        guest.get("/v1/peers/pia/profile").expect(404, "UNKNOWN_NAME");
        assertThat(guest.post("/v1/search", "{'query':'plan'}").expect(200).body())
                .contains("project/1");
        createChannel(guest, "mine").expect(403, "NOT_PERMITTED");
    }
}
