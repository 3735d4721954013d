package io.peerlink.server.edge.signal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SetBlocked;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.edge.protocol.SharedFrame;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChannelWatchesTest extends ChannelFixture {
    private final class Session {
        private final List<SharedFrame> frames = new ArrayList<>();
        private final Watcher watcher;
        private boolean writable = true;

        private Session(String peer, String... channels) {
            watcher = new Watcher(peer, true, () -> writable, frames::add);
            watch(channels);
        }

        private void watch(String... channels) {
            signals.watch(
                    watcher,
                    Watch.newBuilder()
                            .setChanges(true)
                            .addAllChannels(List.of(channels))
                            .build());
            runTasks();
        }

        /** Returns the signals since the last call, without those about members. */
        private List<String> take() {
            runTasks();
            List<String> taken = frames.stream()
                    .map(frame -> frame.frame().getSignal())
                    .filter(signal -> !signal.hasGroupChanged())
                    .map(ChannelWatchesTest::text)
                    .toList();
            frames.clear();
            return taken;
        }
    }

    ChannelWatchesTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void watchersShareOneFrameOfTheNewMessages() {
        post();
        Session ann = watching("ann");
        Session ben = watching("ben");
        post();
        post();
        runTasks();

        assertThat(ann.frames).singleElement().isSameAs(ben.frames.get(0));
        sweep();
        assertThat(ben.take()).containsExactly("posted 2[] 3[]");
    }

    @Test
    void watchEndsBeforeTheNextMessageEvenIfThePushIsLate() {
        Session ben = watching("ben");
        leave("ben");
        post();
        assertThat(ben.take()).containsExactly("watch_ended");

        join("ben");
        post();

        assertThat(ben.take()).isEmpty();
    }

    @Test
    void onlyAnUnbrokenWatchIsReportedAsContinued() {
        Session ben = watching("ben");
        ben.watch(HALL);
        assertThat(ben.take()).containsExactly("watching hall");

        leave("ben");
        runTasks();
        join("ben");
        ben.watch(HALL);
        assertThat(ben.take()).containsExactly("watch_ended", "watching");
    }

    @Test
    void droppedMessagesAreReportedAlthoughTheWatchContinues() {
        Session ben = watching("ben");
        ben.writable = false;
        post();
        runTasks();
        ben.writable = true;

        ben.watch(HALL);
        sweep();

        assertThat(ben.take()).containsExactly("watching hall", "watching");
    }

    @Test
    void deletionEndsEveryWatch() {
        Session ben = watching("ben");
        request(
                "ann",
                Request.newBuilder()
                        .setChangeGroup(ChangeGroup.newBuilder()
                                .setGroup(HALL)
                                .setDelete(ChangeGroup.Delete.getDefaultInstance())));

        assertThat(ben.take()).containsExactly("watch_ended");
    }

    @Test
    void outsiderLearnsNothing() {
        Session cat = new Session("cat", HALL, "unused");
        post();
        sweep();

        assertThat(cat.take()).containsExactly("watch_ended", "watch_ended", "watching");
    }

    @Test
    void laggingReplicaWaitsForTheJoin() {
        barrier = new CompletableFuture<>();
        Session cat = new Session("cat", HALL);
        join("cat");
        barrier.complete(null);
        runTasks();
        post();

        assertThat(cat.take()).containsExactly("watching", "posted 1[]");
    }

    @Test
    void slowWatcherGetsOneSignalAndDelaysNobody() {
        Session ann = watching("ann");
        Session ben = watching("ben");
        ben.writable = false;
        post();
        assertThat(ann.take()).containsExactly("posted 1[]");
        ben.writable = true;
        post();
        sweep();

        assertThat(ben.take()).containsExactly("watching");
        post();
        assertThat(ben.take()).containsExactly("posted 3[]");
    }

    @Test
    void slowWatcherLearnsThatItsWatchHasEnded() {
        Session ben = watching("ben");
        ben.writable = false;
        leave("ben");
        sweep();
        ben.writable = true;
        sweep();

        assertThat(ben.take()).containsExactly("watch_ended", "watching");
    }

    @Test
    void routerThatIsFarBehindSendsNoBacklog() {
        Session ben = watching("ben");
        request(
                "ann",
                Request.newBuilder()
                        .setSendMessage(SendMessage.newBuilder()
                                .setTo(HALL)
                                .addAllBodies(Collections.nCopies(10_001, ByteString.EMPTY))));
        sweep();
        sweep();

        assertThat(ben.take()).containsExactly("watching");
    }

    @Test
    void sweepRepeatsAPushThatTheExecutorRefused() {
        Session ben = watching("ben");
        executorIsFull = true;
        post();
        executorIsFull = false;
        sweep();

        assertThat(ben.take()).containsExactly("posted 1[]");
    }

    @Test
    void onlyTheSenderSeesTheMentionOfAPeerThatBlocksIt() {
        request(
                "ben",
                Request.newBuilder()
                        .setSetBlocked(SetBlocked.newBuilder().setPeer("ann").setBlocked(true)));
        Session ann = watching("ann");
        Session ben = watching("ben");
        post("ben");

        assertThat(ann.take()).containsExactly("posted 1[ben]");
        assertThat(ben.take()).containsExactly("posted 1[]");
    }

    @Test
    void unwatchedChannelIsSignalledOncePerSecondAndAtOnceForAMention() {
        Session ben = watching("ben");
        ben.watch();
        post();
        sweep();
        post();
        sweep();
        assertThat(ben.take()).containsExactly("watching", "changed 1");

        post("ben");
        sweep();
        post();
        assertThat(ben.take()).containsExactly("changed 3");

        sweep();
        sweep();
        assertThat(ben.take()).containsExactly("changed 4");
    }

    @Test
    void closedWatcherIsReleased() {
        Session ben = watching("ben");
        signals.close(ben.watcher);
        sweep();
        post();

        assertThat(ben.take()).isEmpty();
    }

    private Session watching(String peer) {
        Session session = new Session(peer, HALL);
        assertThat(session.take()).containsExactly("watching");
        return session;
    }

    private static String text(Signal signal) {
        String kind = signal.getKindCase().name().toLowerCase(Locale.ROOT);
        if (signal.getWatching().getContinuedChannelsCount() > 0) {
            return kind + " " + String.join(" ", signal.getWatching().getContinuedChannelsList());
        }
        return signal.hasChanged()
                ? kind + " " + signal.getChanged().getLastSequence()
                : kind
                        + signal.getPosted().getMessagesList().stream()
                                .map(message -> " " + message.getFirstSequence() + message.getMentionsList())
                                .collect(Collectors.joining());
    }
}
