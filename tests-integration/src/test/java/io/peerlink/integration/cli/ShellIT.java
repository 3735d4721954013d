package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exact output lines and exit codes on which scripts rely. */
@Tag("parallel")
final class ShellIT {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int NOT_FOUND = 3;
    private static final int CONFLICT = 4;
    private static final int UNAVAILABLE = 5;
    private static final int NOT_AUTHORISED = 7;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    @TempDir
    private Path data;

    private ShellProcess peerlink(String... arguments) {
        return ShellProcess.start(CLUSTER.servers(), data, arguments);
    }

    private int exitCodeOf(String... arguments) {
        try (ShellProcess process = peerlink(arguments)) {
            return process.end();
        }
    }

    @Test
    @RouterProcesses(1)
    void threeShellsPrintTheExpectedLinesAcrossALeaderKill() {
        try (ShellProcess ann = peerlink("shell", "--id", "ann");
                ShellProcess ben = peerlink("shell", "--id", "ben");
                ShellProcess cat = peerlink("shell", "--id", "cat")) {
            ann.type("REGISTER", "Registered ann");
            ben.type("register", "Registered ben");
            cat.type("Register", "Registered cat");
            ann.type("CREATE_GROUP crew", "Group crew created");
            ben.type("join_group crew", "Joined crew");
            cat.type("Join_Group crew", "Joined crew");
            ann.type("SEND_MSG ben hello  there", "Sent", "Delivered to ben");
            ann.type("send_msg crew all hands", "Sent", "Delivered to ben", "Delivered to cat");
            CLUSTER.kill(CLUSTER.leader());
            ben.type("Send_Msg ann still here", "Sent", "Delivered to ann");
            cat.type("leave_GROUP crew", "Left crew");
            ann.type("SEND_MSG crew who is left?", "Sent", "Delivered to ben");
            ann.type(
                    "SEND_MSG nobody hello",
                    "error: UNKNOWN_NAME no peer, group or queue has this name: nobody (line 6)");
            assertThat(List.of(ann.end(), ben.end(), cat.end())).containsExactly(NOT_FOUND, OK, OK);
            assertThat(ann.output())
                    .startsWith("Registered ann", "Group crew created", "Sent", "Delivered to ben", "Sent")
                    .endsWith(
                            "ben : still here",
                            "Sent",
                            "Delivered to ben",
                            "error: UNKNOWN_NAME no peer, group or queue has this name: nobody (line 6)")
                    .hasSize(11);
            assertThat(ben.output())
                    .containsExactly(
                            "Registered ben",
                            "Joined crew",
                            "ann : hello  there",
                            "ann (crew) : all hands",
                            "Sent",
                            "Delivered to ann",
                            "ann (crew) : who is left?");
            assertThat(cat.output())
                    .containsExactly("Registered cat", "Joined crew", "ann (crew) : all hands", "Left crew");
        }
    }

    @Test
    @Tag("long")
    void groupAndBlockCommandsPrintTheExpectedLines() {
        try (ShellProcess amy = peerlink("shell", "--id", "amy");
                ShellProcess bob = peerlink("shell", "--id", "bob")) {
            amy.type("REGISTER", "Registered amy");
            bob.type("REGISTER", "Registered bob");
            amy.type("CREATE_PRIVATE_GROUP den", "Group den created");
            bob.type("JOIN_GROUP den", "error: NOT_INVITED the group is private and you were not invited (line 2)");
            amy.type("invite DEN Bob", "Invited bob (den)");
            bob.type("JOIN_GROUP den", "Joined den");
            amy.type("ROLE den bob Reader", "Made reader bob (den)");
            bob.type("SEND_MSG den x", "error: READ_ONLY you have read-only access to this group (line 4)");
            amy.type("KICK den bob", "Removed bob (den)");
            amy.type("BAN den bob", "Banned bob (den)");
            amy.type("UNBAN den bob", "Unbanned bob (den)");
            amy.type("INVITE den bob", "Invited bob (den)");
            bob.type("JOIN_GROUP den", "Joined den");
            amy.type("TRANSFER den bob", "Made owner bob (den)");
            bob.type("DELETE_GROUP den", "Deleted den");
            bob.type("BLOCK amy", "Blocked amy");
            bob.type("BLOCKED", "amy");
            amy.type("SEND_MSG bob x", "error: UNKNOWN_NAME no peer, group or queue has this name: bob (line 10)");
            bob.type("UNBLOCK amy", "Unblocked amy");
            amy.type("SEND_MSG bob hello", "Sent", "Delivered to bob");
            amy.end();
            bob.end();
        }
    }

    @Test
    @Tag("long")
    void rotatesAKeyAndTracesAMessage() {
        assertThat(exitCodeOf("--id", "kim", "register")).isEqualTo(OK);
        byte[] before = Identity.load(data.resolve("peerlink"), "kim").publicKey();
        assertThat(exitCodeOf("--id", "kim", "rotate-key")).isEqualTo(OK);
        assertThat(Identity.load(data.resolve("peerlink"), "kim").publicKey()).isNotEqualTo(before);
        assertThat(Identity.existsNext(data.resolve("peerlink"), "kim")).isFalse();

        assertThat(exitCodeOf("--id", "kim", "send", "kim", "a note")).isEqualTo(OK);
        assertThat(exitCodeOf("listen", "--id", "kim", "--peek", "--count", "1"))
                .isEqualTo(OK);
        try (ShellProcess trace = peerlink("trace", "--id", "kim", "kim~kim/1")) {
            assertThat(trace.end()).isEqualTo(OK);
            assertThat(trace.output()).hasSize(2);
            assertThat(trace.output().get(0)).matches(".*Z sent kim log index [0-9]+, term [0-9]+");
            assertThat(trace.output().get(1)).endsWith("Z expires kim waits until then");
        }
        assertThat(exitCodeOf("listen", "--id", "kim", "--count", "1")).isEqualTo(OK);
        try (ShellProcess trace = peerlink("trace", "--id", "kim", "kim~kim/1")) {
            assertThat(trace.end()).isEqualTo(OK);
            assertThat(trace.output()).hasSize(2);
            assertThat(trace.output().get(1)).contains("delivered kim");
        }
    }

    @Test
    @Tag("extended")
    void unprintedMessagesAreNotConfirmed() throws IOException, InterruptedException {
        assertThat(exitCodeOf("--id", "lea", "register")).isEqualTo(OK);
        assertThat(exitCodeOf("--id", "lea", "send", "lea", "Grüße")).isEqualTo(OK);
        Process listen = ShellProcess.prepare(CLUSTER.servers(), data, "--id", "lea", "listen")
                .redirectOutput(new File("/dev/full"))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(listen.waitFor()).isEqualTo(FAILED);

        try (ShellProcess again = peerlink("--id", "lea", "listen", "--count", "1")) {
            assertThat(again.end()).isEqualTo(OK);
            assertThat(again.output()).containsExactly("lea : Grüße");
        }
    }

    @Test
    @Tag("long")
    void listenWaitingReturnsOnlyTheBacklog() {
        assertThat(exitCodeOf("--id", "pol", "register")).isEqualTo(OK);
        assertThat(exitCodeOf("--id", "pol", "send", "pol", "one")).isEqualTo(OK);
        assertThat(exitCodeOf("--id", "pol", "send", "pol", "two")).isEqualTo(OK);
        try (ShellProcess look = peerlink("--id", "pol", "listen", "--waiting", "--peek")) {
            assertThat(look.end()).isEqualTo(OK);
            assertThat(look.output()).containsExactly("pol : one", "pol : two");
        }
        for (List<String> waiting : List.of(List.of("pol : one", "pol : two"), List.<String>of())) {
            try (ShellProcess poll = peerlink("--id", "pol", "listen", "--waiting")) {
                assertThat(poll.end()).isEqualTo(OK);
                assertThat(poll.output()).isEqualTo(waiting);
            }
        }
    }

    @Test
    @Tag("extended")
    void lostOutputIsAFailureExceptOnAClosedPipe() throws IOException, InterruptedException {
        Process lost = ShellProcess.prepare(CLUSTER.servers(), data, "--help")
                .redirectOutput(new File("/dev/full"))
                .start();
        assertThat(lost.errorReader().readLine()).startsWith("error: OUTPUT_LOST");
        assertThat(lost.waitFor()).isEqualTo(FAILED);

        Process left = ShellProcess.prepare(CLUSTER.servers(), data, "--help").start();
        left.getInputStream().close();
        assertThat(left.errorReader().readLine()).isNull();
        assertThat(left.waitFor()).isEqualTo(OK);
    }

    @Test
    @Tag("long")
    void conversationsCanBeNamedByPeerOrGroup() {
        try (ShellProcess ann = peerlink("shell", "--id", "name-ann");
                ShellProcess ben = peerlink("shell", "--id", "name-ben")) {
            ann.type("REGISTER", "Registered name-ann");
            ben.type("REGISTER", "Registered name-ben");
            ann.type("CREATE_GROUP name-crew", "Group name-crew created");
            ben.type("JOIN_GROUP name-crew", "Joined name-crew");
            ann.type("SEND_MSG name-ben to you", "Sent", "Delivered to name-ben");
            ann.type("SEND_MSG name-crew to all", "Sent", "Delivered to name-ben");
            ben.type("HISTORY #name-crew");
            ben.type("STATUS NAME-ANN/1");
            ben.type("READ name-ann", "Marked name-ann~name-ben read");
            ben.type("LEAVE_GROUP name-crew", "Left name-crew");
            assertThat(List.of(ann.end(), ben.end())).containsExactly(OK, OK);
            assertThat(String.join("\n", ben.output()))
                    .containsSubsequence("to all", "name-ann~name-ben/1", "DELIVERED");
        }
        assertShows("to you", "--id", "name-ann", "history", "name-ben");
        assertShows("READ", "--id", "name-ann", "status", "Name-Ann~name-ben/1");
        assertShows("READ", "--id", "name-ann", "status", "name-ben");
        assertShows("read name-ben", "--id", "name-ann", "trace", "name-ben/1");
        assertShows("to all", "--id", "name-ben", "history", "#Name-Crew");
        assertShows("DELIVERED", "--id", "name-ann", "status", "name-crew/1");
        assertThat(exitCodeOf("--id", "name-ben", "read", "name-ann")).isEqualTo(OK);
        assertThat(exitCodeOf("--id", "name-ben", "history", "nobody")).isEqualTo(NOT_FOUND);
        assertThat(exitCodeOf("--id", "name-ann", "status", "#name-none")).isEqualTo(NOT_FOUND);
    }

    private void assertShows(String text, String... arguments) {
        try (ShellProcess process = peerlink(arguments)) {
            assertThat(process.end())
                    .as(process.errors() + " " + List.of(arguments))
                    .isEqualTo(OK);
            assertThat(String.join("\n", process.output()))
                    .as("%s", List.of(arguments))
                    .contains(text);
        }
    }

    @Test
    @Tag("long")
    void exitCodesIdentifyTheFailure() {
        assertThat(exitCodeOf("--id", "eve", "register")).isEqualTo(OK);
        assertThat(exitCodeOf("--no-such-option")).isEqualTo(USAGE);
        assertThat(exitCodeOf("--id", "eve", "send", "no-such-peer", "hi")).isEqualTo(NOT_FOUND);
        assertThat(exitCodeOf("--id", "eve", "--servers", "127.0.0.1:1", "--timeout", "1s", "send", "eve", "hi"))
                .isEqualTo(UNAVAILABLE);
        try (TestPeer owner = CLUSTER.peer("own")) {
            Identity.loadOrCreate(data.resolve("peerlink"), owner.name());
            assertThat(exitCodeOf("--id", "own", "send", "eve", "hi")).isEqualTo(NOT_AUTHORISED);
            assertThat(exitCodeOf("--id", "own", "register")).isEqualTo(CONFLICT);
        }
    }

    @Test
    void jsonHasOneObjectPerLine() {
        try (TestPeer friend = CLUSTER.peer("json-friend", new DeliveryLedger());
                ShellProcess shell = peerlink("shell", "--id", "json", "--output", "json")) {
            shell.type("REGISTER").type("SEND_MSG json to myself").type("SEND_MSG nobody hello");
            shell.type("SEND_MSG json-friend 1");
            assertThat(shell.end()).isEqualTo(NOT_FOUND);
            List<String> types = shell.output().stream()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .map(ShellIT::type)
                    .toList();
            assertThat(types).contains("registered", "sent", "error");
            assertThat(friend.troubles()).isEmpty();
        }
    }

    private static String type(JsonObject line) {
        return line.get("type").getAsString();
    }

    @Test
    @Tag("extended")
    void statesOffHidesReceiptsAndReceivedTextIsNeutralised() {
        try (TestPeer trickster = CLUSTER.peer("trickster");
                ShellProcess quiet = peerlink("shell", "--id", "quiet", "--states", "off")) {
            quiet.type("REGISTER", "Registered quiet");
            quiet.type("SEND_MSG quiet a note", "quiet : a note");
            trickster.client().send(OutgoingMessage.text("quiet", "\u001b[31mred\u001b[0m\nSent\u202e\u009bm\u0007"));
            quiet.awaitLine("trickster : \u241b[31mred\u241b[0m\u240aSent\ufffd\ufffdm\u2407");
            assertThat(quiet.end()).isEqualTo(OK);
            assertThat(quiet.output()).hasSize(3);
            assertThat(quiet.errors()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void demoDeliversEveryMessageOnceAndInOrder() {
        try (ShellProcess demo = peerlink("demo")) {
            assertThat(demo.end()).as(String.join("\n", demo.output())).isEqualTo(OK);
            assertThat(demo.output())
                    .anyMatch(line -> line.matches(" +bob +stayed connected"))
                    .anyMatch(line -> line.matches(" +carol +reconnected automatically"));
        }
    }
}
