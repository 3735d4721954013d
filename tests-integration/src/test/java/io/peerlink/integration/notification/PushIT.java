package io.peerlink.integration.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Pushes from three routers to a push service on loopback. All requests go to a follower. */
@Tag("extended")
final class PushIT {
    private static final PushService SERVICE = new PushService();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with(Club.ISSUER)
            .with("limits.registrations-per-second = 0")
            .with("push.allow = [\"" + SERVICE.origin() + "\"]");

    private Club club;
    private Club.Member ann;
    private Club.Member ben;

    @AfterAll
    static void stop() {
        SERVICE.close();
    }

    @BeforeEach
    void createMembers() {
        club = new Club(WebClient.of(CLUSTER.follower()));
        ann = club.member("Ann");
        ben = club.member("Ben");
    }

    private static void awaitShown(PushService.Device device, String... notifications) {
        await().untilAsserted(() -> assertThat(device.shown()).containsExactlyInAnyOrder(notifications));
    }

    /** Returns once everything that was sent before has been due. */
    private void awaitLaterPush() throws GeneralSecurityException {
        Club.Member witness = club.member("Witness");
        PushService.Device device = SERVICE.subscribe(witness.web());
        ann.say(witness.name(), "later");
        awaitShown(device, "Ann: later");
    }

    @Test
    void aMemberWhoIsAwayHearsOfAReplyADirectMessageAndAnInvitation() throws Exception {
        String general = club.channel("general", ann, ben);
        PushService.Device phone = SERVICE.subscribe(ben.web());
        PushService.Device tablet = SERVICE.subscribe(club.signIn(ben.name()));
        assertThat(ben.web()
                        .post("/v1/me/push/test", "")
                        .expect(200)
                        .json()
                        .get("error")
                        .isJsonNull())
                .isTrue();
        String board = Club.unique("board-");
        ann.web()
                .post("/v1/groups", "{'name':'" + board + "','title':'Board','private':true}")
                .expect(201);

        long root = ben.say(general, "Who has the key?");
        ann.say(general, "not for Ben");
        ann.say(general + "?thread=" + root, "I do\r\nSubject: 🔑");
        ann.say(ben.name(), "first");
        ann.say(ben.name(), "🌷".repeat(300));
        ann.web().put("/v1/groups/" + board + "/invitations/" + ben.name(), "").expect(204);

        awaitShown(
                tablet,
                "Ann in #general: I do Subject: 🔑",
                "Ann (2 new messages): " + "🌷".repeat(200) + "…",
                "Ann invited you to Board: Open the chat to join.");
        await().until(() -> phone.shown().size() == 4);
        assertThat(tablet.notifications())
                .extracting(each -> each.get("navigate").getAsString())
                .contains("https://chat.example.com/chat/#/" + general + "/1?at=3");
    }

    @Test
    void nothingIsPushedThatNoLongerConcernsItsMember() throws Exception {
        List<Club.Member> members =
                Stream.generate(() -> club.member("Member")).limit(8).toList();
        List<PushService.Device> devices = new ArrayList<>();
        for (Club.Member member : members) {
            devices.add(SERVICE.subscribe(member.web()));
        }
        LocalTime now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        String quiet = "{'zone':'UTC','start':'%s','end':'%s'}".formatted(now.minusHours(1), now.plusHours(1));
        members.forEach(member ->
                member.web().put("/v1/me/notifications/quiet-hours", quiet).expect(200));
        String secret = club.channel("secret", ann, members.get(3));
        ann.say(secret + "?mentions=" + members.get(3).name(), "psst");
        members.stream()
                .filter(member -> !member.equals(members.get(3)))
                .forEach(member -> ann.say(member.name(), "psst"));

        members.get(0).web().take().expect(200);
        members.get(0)
                .web()
                .post("/v1/conversations/" + ann.name() + "/read", "{'up_to':1}")
                .expect(204);
        ann.web()
                .delete("/v1/conversations/" + members.get(1).name() + "/messages/1")
                .expect(200);
        members.get(2).web().put("/v1/blocked/" + ann.name(), "").expect(204);
        club.operator()
                .delete("/v1/cluster/groups/" + secret + "/members/"
                        + members.get(3).name())
                .expect(204);
        WebClient otherDevice = club.signIn(members.get(4).name());
        members.get(4).web().delete("/v1/me/sign-in").expect(204);
        awaitLaterPush();
        assertThat(devices).allMatch(device -> device.attempts() == 0);

        Stream.of(
                        members.get(0).web(),
                        members.get(1).web(),
                        members.get(2).web(),
                        members.get(3).web(),
                        otherDevice)
                .forEach(web -> web.delete("/v1/me/notifications/quiet-hours").expect(200));
        for (int i : new int[] {5, 6}) {
            members.get(i).web().put("/v1/me/activity", "").expect(204);
            members.get(i).web().delete("/v1/me/notifications/quiet-hours").expect(200);
        }
        club.operator()
                .put("/v1/peers/" + members.get(5).name() + "/suspension", "")
                .expect(200);
        club.operator()
                .put("/v1/cluster/erasures/" + members.get(6).name(), "{}")
                .expect(202);
        members.get(7)
                .web()
                .request("PATCH", "/v1/me/notifications", "{\"hide_excerpts\":true}")
                .expect(200);
        members.get(7).web().delete("/v1/me/notifications/quiet-hours").expect(200);

        awaitShown(devices.get(7), "Ann: New message");
        assertThat(devices.subList(0, 7)).allMatch(device -> device.attempts() == 0);
    }

    @Test
    void aSuspendedMembersDeviceGetsNothing() throws Exception {
        PushService.Device phone = SERVICE.subscribe(ben.web());
        club.operator().put("/v1/peers/" + ben.name() + "/suspension", "").expect(200);

        ann.say(ben.name(), "hello");

        awaitLaterPush();
        assertThat(phone.attempts()).isZero();
    }

    @Test
    void thePhoneStaysQuietWhileItsMemberUsesALaptop() throws Exception {
        String general = club.channel("general", ann, ben);
        PushService.Device phone = SERVICE.subscribe(ben.web());
        ben.web().put("/v1/me/notifications/channels/" + general, "").expect(200);
        WebClient laptop = club.signIn(ben.name());
        laptop.put("/v1/me/activity", "").expect(204);

        ann.say(general, "for everyone");
        awaitLaterPush();
        assertThat(phone.attempts()).isZero();

        laptop.delete("/v1/me/activity").expect(204);
        awaitShown(phone, "Ann in #general: for everyone");
        ann.say(general, "and again");
        awaitLaterPush();
        assertThat(phone.attempts()).as("one push for a conversation in 30 s").isOne();
    }

    @Test
    @RouterProcesses(1)
    void anOutageAndALeaderKillLoseNothingAndCauseOneSummary(@TempDir Path home) throws Exception {
        PushService.Device phone = SERVICE.subscribe(ben.web());
        phone.answerWith(503);
        for (int i = 0; i < 5; i++) {
            ann.say(club.channel("room " + i, ann, ben) + "?mentions=" + ben.name(), "hello");
        }
        LocalRouter leader = CLUSTER.leader();
        await().until(() -> Scrape.of(leader).value("peerlink_notifications_failing{medium=\"push\"}") == 1);
        assertThat(CommandResult.run(ShellProcess.prepare(CLUSTER.servers(), home, "doctor"), home, new byte[0])
                        .output())
                .containsPattern("warn.*the push service " + SERVICE.origin() + " fails: HTTP 503");
        awaitLaterPush();

        CLUSTER.kill(leader);
        phone.answerWith(201);

        awaitShown(phone, "New messages in 5 conversations: Ann in #room 0, and others");
        awaitLaterPush();
        assertThat(phone.shown()).hasSize(1);
    }

    @Test
    void aSubscriptionThatItsServiceHasEndedIsDeletedAndARefusedOneIsKept() throws Exception {
        WebClient other = club.signIn(ben.name());
        SERVICE.subscribe(ben.web()).answerWith(410);
        PushService.Device refused = SERVICE.subscribe(other);
        refused.answerWith(403);

        ann.say(ben.name(), "hello");

        await().until(() ->
                ben.web().get("/v1/me/notifications").text("subscribed").equals("false"));
        await().until(() -> refused.attempts() == 1);
        assertThat(other.get("/v1/me/notifications").text("subscribed")).isEqualTo("true");
    }

    @Test
    void anEndpointAtAnotherHostIsRefusedAndNothingConnects() throws Exception {
        try (PushService internal = new PushService()) {
            PushService.Device device = internal.newDevice();
            for (String endpoint : List.of(
                    internal.origin() + "/x",
                    internal.origin().replace("127.0.0.1", "localhost") + "/x",
                    SERVICE.origin() + "@" + internal.origin().substring("http://".length()) + "/x",
                    internal.origin() + "/#" + SERVICE.origin())) {
                ben.web().put("/v1/me/push", device.json(endpoint)).expect(403, "NOT_PERMITTED");
            }
            String offTheCurve =
                    device.json(SERVICE.origin() + "/x").replaceFirst("'p256dh':'B....", "'p256dh':'BAAAA");
            ben.web().put("/v1/me/push", offTheCurve).expect(400, "BAD_REQUEST");

            ben.web().post("/v1/me/push/test", "").expect(400, "BAD_REQUEST");
            assertThat(internal.requests()).isZero();
        }
    }
}
