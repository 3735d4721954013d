package io.peerlink.cli.bench.user;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.AcceptedSends;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.RouterFrame;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UserTest {
    private final List<String> log = new ArrayList<>();
    private final List<ClientFrame> frames = new ArrayList<>();
    private final List<Transport.Events> streams = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final User user = new User(
            "ann",
            "token",
            List.of("a", "b"),
            (address, events) -> open(events),
            (delayMs, task) -> timers.add(task),
            new Recorder());
    private int attempts;

    @Test
    void resumesAndResendsAtTheNextRouter() {
        user.start();
        Transport.Events first = attach();
        user.send("bob", 40);
        user.send("bob", 41);
        first.received(sent(1));
        first.ended("closed");
        first.ended("closed again");
        user.send("bob", 42);
        reattach().received(sent(2));

        assertThat(frames.get(1).getAttach().getResumeIncarnation()).isEqualTo(7);
        assertThat(frames.get(2).getRequests().getFirstSequence()).isEqualTo(2);
        assertThat(frames.get(2).getRequests().getRequestsCount()).isEqualTo(2);
        assertThat(log)
                .containsExactly("attached a", "acknowledged 40", "disconnected", "attached b", "acknowledged 41");
    }

    @Test
    void dropsARedeliveryButReportsASecondCopy() {
        user.start();
        Transport.Events first = attach();
        first.received(delivery(1));
        first.ended("closed");
        Transport.Events second = reattach();
        second.received(delivery(1));
        second.received(delivery(2));

        assertThat(frames.get(2).getSubscribe().getAfterInboxSequence()).isOne();
        assertThat(frames)
                .filteredOn(ClientFrame::hasCursorAck)
                .map(frame -> frame.getCursorAck().getInboxSequence())
                .containsExactly(1L, 2L);
        assertThat(log).containsExactly("attached a", "received 9", "disconnected", "attached b", "received 9");
    }

    @Test
    void returnsAfterALostConnectionAndReportsEachAttempt() {
        user.start();
        attach();
        user.loseConnection();
        timers.get(timers.size() - 1).run();
        streams.get(1).ended("refused");
        reattach();

        assertThat(attempts).isEqualTo(3);
        assertThat(frames.get(1).getAttach().getResumeIncarnation()).isEqualTo(7);
        assertThat(log).containsExactly("attached a", "disconnected", "attached a");
    }

    private Transport.Events reattach() {
        frames.clear();
        timers.get(timers.size() - 1).run();
        return attach();
    }

    private Transport.Events attach() {
        Transport.Events stream = streams.get(streams.size() - 1);
        stream.opened();
        stream.received(RouterFrame.newBuilder()
                .setAttached(Attached.newBuilder().setIncarnation(7).setUnsettledRequestsMax(10))
                .build());
        return stream;
    }

    private static RouterFrame sent(long sequence) {
        OutcomeRun.Builder run = OutcomeRun.newBuilder()
                .setFirstSequence(sequence)
                .setCount(1)
                .setSent(AcceptedSends.getDefaultInstance());
        return RouterFrame.newBuilder()
                .setOutcomes(Outcomes.newBuilder().addRuns(run))
                .build();
    }

    private static RouterFrame delivery(long sequence) {
        Delivery.Builder delivery = Delivery.newBuilder()
                .setInboxSequence(sequence)
                .setMessages(Messages.newBuilder().addBodies(ByteString.fromHex("00000009")));
        return RouterFrame.newBuilder()
                .setDeliveries(Deliveries.newBuilder().addDeliveries(delivery).setUpToInboxSequence(sequence))
                .build();
    }

    private Transport.Link open(Transport.Events events) {
        streams.add(events);
        return new Transport.Link() {
            @Override
            public void send(ClientFrame frame) {
                frames.add(frame);
            }

            @Override
            public void close() {}
        };
    }

    private final class Recorder implements UserEvents {
        @Override
        public void connecting() {
            attempts++;
        }

        @Override
        public void attached(String address) {
            log.add("attached " + address);
        }

        @Override
        public void disconnected() {
            log.add("disconnected");
        }

        @Override
        public void acknowledged(int message) {
            log.add("acknowledged " + message);
        }

        @Override
        public void received(int message) {
            log.add("received " + message);
        }

        @Override
        public void sendFailed(String reason) {
            log.add(reason);
        }

        @Override
        public void gaveUp(String reason) {
            log.add(reason);
        }
    }
}
