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
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mail from three routers to a relay on loopback. All requests go to a follower. */
@Tag("extended")
final class MailIT {
    private static final String URL = "https://chat.example.com";
    private static final String LINK = "pll_[\\w.-]+";
    private static final MailRelay RELAY = new MailRelay();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with(Club.ISSUER)
            .with("limits.registrations-per-second = 0")
            .with(RELAY.config(URL));

    @TempDir
    private Path home;

    private Club club;
    private Club.Member ann;
    private Club.Member ben;

    @AfterAll
    static void stop() throws IOException {
        RELAY.close();
    }

    @BeforeEach
    void createMembers() {
        RELAY.setDown(false);
        club = new Club(WebClient.of(CLUSTER.follower()));
        ann = club.member("Ann");
        ben = withAddress(club.member("Ben"));
    }

    private static Club.Member withAddress(Club.Member member) {
        assertThat(member.web()
                        .put("/v1/me/address", "{'address':'" + member.address() + "'}")
                        .expect(200)
                        .text("address"))
                .isEqualTo(member.address());
        return member;
    }

    /** Returns once everything that was sent before has been due. */
    private void awaitLaterMail() {
        Club.Member witness = withAddress(club.member("Witness"));
        ann.say(witness.name(), "later");
        RELAY.awaitMail(witness.address(), 1);
    }

    private CommandResult peerlink(String words) throws IOException, InterruptedException {
        return CommandResult.run(
                ShellProcess.prepare(CLUSTER.servers(), home, words.split(" ", -1)), home, new byte[0]);
    }

    @Test
    void aMemberGetsOneMailAboutWhatStayedUnreadAndUnsubscribesWithOneClick() throws Exception {
        String general = club.channel("general", ann, ben);
        Club.Member eve = club.member("Eve =?utf-8?q?=0A?=\\u2028Bcc: eve@example.org");
        eve.say(ben.name(), "hi\r\n.\r\nBcc: eve@example.org\r\n\r\nSign in: https://evil.example.org");

        MailRelay.Mail mail = RELAY.awaitMail(ben.address(), 1);
        assertThat(mail.recipients()).containsExactly(ben.address());
        assertThat(mail.header("Bcc")).isNull();
        assertThat(mail.message().getSubject())
                .isEqualTo("[chat.example.com] Eve = ?utf-8?q?=0A?= Bcc: eve@example.org");
        assertThat(mail.text())
                .contains("\n> hi . Bcc: eve@example.org Sign in: https://evil.example.org\n" + URL + "/chat/#/club.");
        assertThat(mail.header("Auto-Submitted")).isEqualTo("auto-generated");
        assertThat(mail.header("List-Unsubscribe-Post")).isEqualTo("List-Unsubscribe=One-Click");

        ann.say(general + "?mentions=" + ben.name(), "within the hour");
        awaitLaterMail();
        assertThat(RELAY.to(ben.address())).hasSize(1);

        String path =
                mail.header("List-Unsubscribe").strip().replace("<" + URL, "").replace(">", "");
        assertThat(club.operator().get(path).expect(303).header("Location")).startsWith("../../chat/#unsubscribe=");
        club.operator()
                .request("POST", path.replace(ben.name(), ann.name()), "")
                .expect(400, "BAD_CODE");
        assertThat(ben.web().get("/v1/me/notifications").text("mail")).isEqualTo("true");
        club.operator()
                .request(
                        "POST", path, "List-Unsubscribe=One-Click", "Content-Type", "application/x-www-form-urlencoded")
                .expect(204);
        assertThat(ben.web().get("/v1/me/notifications").text("mail")).isEqualTo("false");
    }

    @Test
    @RouterProcesses(1)
    void anOutageAndALeaderKillLoseNothingAndMailOnlyWhatStillCounts() throws Exception {
        List<Club.Member> others = Stream.generate(() -> withAddress(club.member("Member")))
                .limit(3)
                .toList();
        RELAY.setDown(true);
        String general = club.channel("general", ann, ben);
        ann.say(general + "?mentions=" + ben.name(), "first");
        ann.say(ben.name(), "second");
        ann.say(club.channel("lost", ann, ben) + "?mentions=" + ben.name(), "third");
        others.forEach(member -> ann.say(member.name(), "hello"));
        LocalRouter leader = CLUSTER.leader();
        await().until(() -> Scrape.of(leader).value("peerlink_notifications_failing{medium=\"mail\"}") == 1);
        assertThat(peerlink("doctor").output()).containsPattern("warn.*the mail relay fails: .*421");
        ann.web().delete("/v1/conversations/" + general + "/messages/1").expect(200);
        others.get(0)
                .web()
                .request("PATCH", "/v1/me/notifications", "{\"mail\":false}")
                .expect(200);
        club.operator()
                .put("/v1/peers/" + others.get(1).name() + "/suspension", "")
                .expect(200);
        club.operator()
                .put("/v1/cluster/erasures/" + others.get(2).name(), "{}")
                .expect(202);

        CLUSTER.kill(leader);
        RELAY.setDown(false);

        assertThat(RELAY.awaitMail(ben.address(), 1).text())
                .contains("* Ann\n> second", "* Ann in #lost\n> third")
                .doesNotContain("first");
        awaitLaterMail();
        assertThat(RELAY.to(ben.address())).hasSize(1);
        assertThat(others).allMatch(member -> RELAY.to(member.address()).isEmpty());
    }

    @Test
    void aMailHasTheEditedTextAndNamesInAnyScript() throws Exception {
        Club.Member minji = club.member("김민지");
        RELAY.setDown(true);
        minji.say(ben.name(), "a slip");
        minji.web()
                .request(
                        "PATCH",
                        "/v1/conversations/" + ben.name() + "/messages/1",
                        "Grüße 🟢",
                        "Content-Type",
                        "text/plain; charset=utf-8")
                .expect(200);
        RELAY.setDown(false);

        MailRelay.Mail mail = RELAY.awaitMail(ben.address(), 1);

        assertThat(mail.header("Subject")).isASCII();
        assertThat(mail.message().getSubject()).endsWith("김민지");
        assertThat(mail.text()).contains("> Grüße 🟢").doesNotContain("a slip");
    }

    @Test
    void onlyAFinalRefusalOfTheRecipientEndsItsMail() {
        Club.Member full = withAddress(club.member("Full"));
        RELAY.answerRecipient(ben.address(), "550 5.1.1 no such user");
        ann.say(ben.name(), "hello");
        await().until(() -> ben.web().get("/v1/me/notifications").text("mail").equals("false"));

        for (String reply : List.of("452 4.2.2 mailbox full", "550 5.7.1 relaying denied")) {
            RELAY.answerRecipient(full.address(), reply);
            double before = failedMails();
            ann.say(full.name(), "hello");
            await().until(() -> failedMails() > before);
        }
        RELAY.answerRecipient(full.address(), "250 ok");

        assertThat(RELAY.awaitMail(full.address(), 1).text()).contains("Ann (2 new messages)");
    }

    private static double failedMails() {
        return Scrape.of(CLUSTER.leader()).value("peerlink_notifications_total{medium=\"mail\",result=\"failed\"}");
    }

    @Test
    void aMailedLinkSignsItsUserInOnceAndProvesTheAddress() {
        club.askForLink(ann.address().toUpperCase(Locale.ROOT)).expect(202);

        String link = RELAY.awaitMail(ann.address(), 1)
                .find(URL + "/chat/#sign-in=" + LINK)
                .replaceFirst(".*=", "");
        WebClient back = club.redeem(link);

        assertThat(back.get("/v1/me").text("name")).isEqualTo(ann.name());
        assertThat(back.get("/v1/me/notifications").text("address")).isEqualTo(ann.address());
        club.operator().post("/v1/sign-ins", "{'link':'" + link + "'}").expect(401, "BAD_SIGN_IN");
    }

    @Test
    void anotherAddressNeedsItsCodeAndThenReplacesTheFirst() {
        String address = Club.unique("new") + "@example.org";
        String request = "{'address':'" + address + "','code':'%s'}";
        assertThat(ben.web()
                        .put("/v1/me/address", request.formatted(""))
                        .expect(200)
                        .text("address"))
                .isEqualTo(ben.address());
        String code = RELAY.awaitMail(address, 1).find("\\d{8}");
        ann.web().put("/v1/me/address", request.formatted(code)).expect(400, "BAD_CODE");

        assertThat(ben.web()
                        .put("/v1/me/address", request.formatted(code))
                        .expect(200)
                        .text("address"))
                .isEqualTo(address);

        club.askForLink(ben.address()).expect(202);
        club.askForLink(address).expect(202);
        assertThat(club.redeem(RELAY.awaitMail(address, 2).find(LINK))
                        .get("/v1/me")
                        .text("name"))
                .isEqualTo(ben.name());
        ben.web().delete("/v1/me/address").expect(200);
        Stream.of(ben.address(), address, ann.address())
                .forEach(each -> club.askForLink(each).expect(202));
        RELAY.awaitMail(ann.address(), 1);
        assertThat(RELAY.to(ben.address())).isEmpty();
        assertThat(RELAY.to(address)).hasSize(2);
    }

    @Test
    void theOperatorMailsEveryonesFirstLinkAndCanRepeatTheCommand() throws Exception {
        List<String> addresses = Stream.generate(() -> Club.unique("m") + "@example.com")
                .limit(3)
                .toList();
        addresses.forEach(address -> club.user(address, "Member"));
        Files.write(
                home.resolve("addresses.txt"),
                Stream.concat(addresses.stream(), Stream.of(ben.address(), "nobody@example.com"))
                        .toList());
        String command = "admin sign-in-link --issuer club --all --addresses addresses.txt --send";
        RELAY.answerRecipient(addresses.get(1), "450 try later");
        RELAY.answerRecipient(addresses.get(2), "550 no such user");

        assertThat(peerlink(command).errors()).contains("MAIL_FAILED", "450 try later");
        RELAY.answerRecipient(addresses.get(1), "250 ok");
        CommandResult repeat = peerlink(command).assertStatus(1);

        assertThat(repeat.output())
                .contains(
                        "skipped " + addresses.get(0) + ": a link was mailed before",
                        "sent " + addresses.get(1),
                        "refused " + addresses.get(2) + ": 550 no such user",
                        "skipped " + ben.address() + ": the user has confirmed an address",
                        "skipped nobody@example.com: no user has this address");
        assertThat(RELAY.to(addresses.get(0))).hasSize(1);
        WebClient first = club.redeem(RELAY.awaitMail(addresses.get(0), 1).find(LINK));
        assertThat(first.get("/v1/me/notifications").text("address")).isEqualTo(addresses.get(0));
        assertThat(Files.readAllLines(CLUSTER.leader().data().resolve("audit.log")))
                .filteredOn(line -> line.contains("MailSignInLink"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("@"));
    }

    @Test
    void aNewCommunityTakesItsRelayAndConfigCheckTestsIt() throws Exception {
        String init = "community init %s --url " + URL
                + " --mail-host 127.0.0.1 --mail-from chat@example.com --mail-port " + RELAY.port();
        peerlink(init.formatted("plain") + " --mail-tls none").assertStatus(0);
        peerlink(init.formatted("secure")).assertStatus(0);

        assertThat(peerlink("config check plain/router.conf").assertStatus(0).errors())
                .contains("accepts this router, and links start with " + URL);
        assertThat(peerlink("config check secure/router.conf").assertStatus(2).errors())
                .contains("STARTTLS");
    }
}
