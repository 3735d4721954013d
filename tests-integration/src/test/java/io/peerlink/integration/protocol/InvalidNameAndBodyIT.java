package io.peerlink.integration.protocol;

import static io.peerlink.integration.support.Frames.requests;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawClients;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.LeaveGroup;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Send;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Unusual names, bodies and group requests are either accepted as plain bytes, or get a specific error code and have no effect. The stream
 * stays open.
 */
@Tag("parallel")
final class InvalidNameAndBodyIT {
    private static final int BODY_BYTES_MAX = 256 * 1024;

    @RegisterExtension
    @Order(1)
    static final TestCluster CLUSTER = TestCluster.ofOne();

    @RegisterExtension
    @Order(2)
    static final RawClients RAW_CLIENTS = RawClients.on(CLUSTER);

    private static Request leave(String group) {
        return Request.newBuilder()
                .setLeaveGroup(LeaveGroup.newBuilder().setGroup(group))
                .build();
    }

    @Test
    void oneMebibyteNameIsRejected() {
        String name = "a".repeat(1 << 20);
        try (RawSession session = RAW_CLIENTS.open()) {
            session.send(Frames.hello(name)).assertEndsWith(ErrorCode.BAD_NAME);
        }
        try (RawSession session = RAW_CLIENTS.attached()) {
            session.assertRefused(requests(1, Frames.send(name, "x")), ErrorCode.BAD_NAME);
            session.assertRefused(requests(2, Frames.joinGroup(name)), ErrorCode.BAD_NAME);
            session.assertRefused(requests(3, Frames.markRead(name + "~" + name, 1)), ErrorCode.UNKNOWN_CONVERSATION);
            session.assertAlive();
        }
    }

    @Test
    void bodyIsNotValidatedAgainstItsContentType() {
        Identity reader = RawClients.newIdentity();
        byte[] zeros = new byte[1_000];
        byte[] ones = new byte[1_000];
        Arrays.fill(ones, (byte) 0xff);
        List<ByteString> bodies = List.of(
                ByteString.EMPTY,
                ByteString.copyFromUtf8("x"),
                ByteString.copyFrom(zeros),
                ByteString.copyFrom(ones),
                ByteString.copyFrom(new byte[] {'a', (byte) 0xc3, '(', (byte) 0xed, (byte) 0xa0, (byte) 0x80}),
                ByteString.copyFromUtf8("\u001b[2J\u202e\u0000\r\n"),
                ByteString.copyFrom(new byte[BODY_BYTES_MAX]));
        try (RawSession session = RAW_CLIENTS.open();
                RawSession writer = RAW_CLIENTS.attached()) {
            session.attach(reader);
            long sequence = 1;
            for (ByteString body : bodies) {
                Request request = Request.newBuilder()
                        .setSend(Send.newBuilder()
                                .setTo(reader.name())
                                .setContentType("text/plain; charset=utf-8")
                                .addBodies(body))
                        .build();
                assertThat(writer.outcome(requests(sequence++, request)).hasSent())
                        .isTrue();
            }
            session.send(Frames.subscribe(100));
            List<ByteString> received = new ArrayList<>();
            while (received.size() < bodies.size()) {
                RouterFrame frame = session.next();
                frame.getDeliveries()
                        .getDeliveriesList()
                        .forEach(delivery ->
                                received.addAll(delivery.getMessages().getBodiesList()));
            }
            assertThat(received).isEqualTo(bodies);
        }
    }

    @Test
    void aContentTypeIsAsciiAndShort() {
        try (RawSession session = RAW_CLIENTS.attached()) {
            long sequence = 1;
            for (String type : List.of("text/plain\n", "x".repeat(128), "té", "\u0000", "text/\u202eplain")) {
                Request request = Request.newBuilder()
                        .setSend(Send.newBuilder().setTo("honest-sink").setContentType(type))
                        .build();
                session.assertRefused(requests(sequence++, request), ErrorCode.BAD_CONTENT_TYPE);
            }
            for (long ttl : new long[] {1, 999, -1, Long.MAX_VALUE, Long.MIN_VALUE}) {
                Request request = Request.newBuilder()
                        .setSend(Send.newBuilder().setTo("honest-sink").setTtlMs(ttl))
                        .build();
                session.assertRefused(requests(sequence++, request), ErrorCode.BAD_TTL);
            }
            session.assertAlive();
        }
    }

    @Test
    void invalidGroupRequestsAreRefused() {
        try (RawSession owner = RAW_CLIENTS.attached();
                RawSession other = RAW_CLIENTS.attached()) {
            assertThat(owner.outcome(requests(1, Frames.createGroup("odd-group")))
                            .hasDone())
                    .isTrue();
            owner.assertRefused(requests(2, Frames.createGroup("Odd-Group")), ErrorCode.GROUP_EXISTS);
            other.assertRefused(requests(1, Frames.createGroup("odd-group")), ErrorCode.GROUP_EXISTS);
            owner.assertRefused(requests(3, Frames.joinGroup("odd-group")), ErrorCode.ALREADY_A_MEMBER);
            other.assertRefused(requests(2, leave("odd-group")), ErrorCode.NOT_A_MEMBER);
            other.assertRefused(requests(3, Frames.send("odd-group", "x")), ErrorCode.NOT_A_MEMBER);
            other.assertRefused(requests(4, Frames.joinGroup("odd-nothing")), ErrorCode.UNKNOWN_NAME);
            other.assertRefused(requests(5, Frames.joinGroup("honest-alice")), ErrorCode.NOT_A_GROUP);
            OutcomeRun alone = owner.outcome(requests(4, Frames.send("odd-group", "alone")));
            assertThat(alone.getSent().getRecipients()).isZero();
            assertThat(other.outcome(requests(6, Frames.joinGroup("odd-group"))).hasDone())
                    .isTrue();
            OutcomeRun sent = other.outcome(requests(7, Frames.send("odd-group", "soon gone")));
            assertThat(other.outcome(requests(8, leave("odd-group"))).hasDone()).isTrue();
            other.assertRefused(requests(9, leave("odd-group")), ErrorCode.NOT_A_MEMBER);
            assertThat(other.outcome(requests(7, Frames.send("odd-group", "soon gone"))))
                    .as("sent again after it left")
                    .isEqualTo(sent);
        }
    }

    @Test
    void concurrentJoinsSendsAndLeavesEachGetAnOutcome() {
        try (RawSession owner = RAW_CLIENTS.attached();
                RawSession one = RAW_CLIENTS.attached();
                RawSession two = RAW_CLIENTS.attached();
                RawSession three = RAW_CLIENTS.attached()) {
            owner.outcome(requests(1, Frames.createGroup("odd-busy")));
            List<Request> round =
                    List.of(Frames.joinGroup("odd-busy"), Frames.send("odd-busy", "x"), leave("odd-busy"));
            int rounds = 50;
            for (int i = 0; i < rounds; i++) {
                one.send(requests(1 + 3L * i, 1, round));
                two.send(requests(1 + 3L * i, 1, round));
                three.send(requests(1 + 3L * i, 1, round));
            }
            Set<Long> places = new TreeSet<>();
            int messages = 0;
            for (RawSession session : List.of(one, two, three)) {
                for (OutcomeRun run : session.outcomes(3 * rounds)) {
                    assertThat(run.hasRefused()).as(run.toString()).isFalse();
                    if (run.hasSent()) {
                        messages++;
                        places.add(run.getSent().getFirstMessageSequence());
                    }
                }
            }
            assertThat(messages).isEqualTo(3 * rounds);
            assertThat(places).as("each message has its own sequence").hasSize(3 * rounds);
        }
    }

    /** Registers one name as a peer and as a group, in both orders and concurrently. */
    @Test
    void peersAndGroupsShareOneNamespace() {
        try (RawSession groups = RAW_CLIENTS.attached()) {
            for (int i = 0; i < 10; i++) {
                Identity rival = Identity.generate("odd-rival-" + i);
                try (RawSession peer = RAW_CLIENTS.open()) {
                    Attach.Builder attach = Frames.attach(rival, peer.challenge(rival.name()));
                    groups.send(requests(i + 1, Frames.createGroup(rival.name())));
                    peer.send(Frames.frame(attach));
                    RouterFrame attached = peer.next();
                    OutcomeRun created = groups.outcomes(1).get(0);
                    assertThat(attached.hasAttached()).as("one of them gets it").isNotEqualTo(created.hasDone());
                    assertThat(
                                    attached.hasAttached()
                                            ? created.getRefused().getCode()
                                            : attached.getError().getCode())
                            .isEqualTo(ErrorCode.NAME_TAKEN);
                }
            }
        }
    }

    @Test
    void probingNamesRevealsOnlyWhetherTheyExist() {
        try (RawSession session = RAW_CLIENTS.attached()) {
            List<Request> guesses = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                guesses.add(Frames.send("odd-guess-" + i, "x"));
            }
            List<OutcomeRun> runs = session.send(requests(1, 1, guesses)).outcomes(1_000);
            assertThat(runs).allMatch(run -> run.getRefused().getCode() == ErrorCode.UNKNOWN_NAME);
            session.assertAlive();
        }
    }
}
