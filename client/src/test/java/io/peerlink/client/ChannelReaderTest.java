package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.client.encryption.Opener;
import io.peerlink.protocol.v1.Messages;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The merging of pushed messages with the history, against a scripted channel. */
final class ChannelReaderTest implements ChannelReader.Host, ChannelListener {
    private final ArrayDeque<Runnable> lane = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final List<PeerLinkException> reported = new ArrayList<>();
    private final ChannelReader reader = new ChannelReader("lobby", 0, this, lane::add, this);
    private long stored;
    private long trimmed;
    private int reads;
    private int outages;
    private boolean member = true;
    private boolean watchedAgain;
    private boolean listenerThrows;
    private @Nullable ErrorCode describeError;
    private @Nullable ErrorCode historyError;

    private static Messages run(long sequence, int bytes) {
        return Messages.newBuilder()
                .setConversation("lobby")
                .setGroup("lobby")
                .setSender("ann")
                .setFirstSequence(sequence)
                .addBodies(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    private void post(long sequence, int bytes) {
        stored = Math.max(stored, sequence);
        reader.posted(run(sequence, bytes));
    }

    private List<String> settle() {
        while (!lane.isEmpty()) {
            lane.remove().run();
        }
        return events;
    }

    @Test
    void pushesInOrderNeedNoReadAndRepeatsAreDropped() {
        LongStream.of(1, 2, 2, 1, 3).forEach(sequence -> post(sequence, 1));
        assertThat(settle()).containsExactly("1", "2", "3");
        assertThat(reads).isZero();
    }

    @Test
    void aGapIsFilledFromSeveralPagesDespiteAnOutage() {
        outages = 2;
        LongStream.of(1, 5, 6).forEach(sequence -> post(sequence, 1));
        assertThat(settle()).containsExactly("1", "2", "3", "4", "5", "6");
    }

    @Test
    void aFullQueueIsReplacedByTheHistory() {
        LongStream.of(1, 2, 3).forEach(sequence -> post(sequence, ChannelReader.QUEUED_BYTES_MAX / 2));
        assertThat(settle()).containsExactly("1", "2", "3");
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void trimmedMessagesAreReportedAsAGap() {
        trimmed = 4;
        stored = 5;
        reader.catchUp();
        assertThat(settle()).containsExactly("gap 1-4", "5");
    }

    @Test
    void aListenerThatThrowsStillGetsTheNextMessage() {
        listenerThrows = true;
        LongStream.of(1, 2).forEach(sequence -> post(sequence, 1));
        assertThat(settle()).containsExactly("1", "2");
        assertThat(reported).hasSize(2);
    }

    @Test
    void aDroppedWatchEndsOnlyIfTheMembershipHasEnded() {
        reader.dropped();
        settle();
        assertThat(watchedAgain).isTrue();
        assertThat(reader.ended()).isNotDone();

        member = false;
        post(1, 1);
        reader.dropped();
        assertThat(settle()).containsExactly("1");
        assertThat(reader.ended()).isCompletedExceptionally();
    }

    @Test
    void theLastMessagesOfAMembershipAreReadBeforeTheWatchEnds() {
        reader.start();
        settle();
        stored = 3;
        member = false;
        outages = 1;

        reader.dropped();

        assertThat(settle()).containsExactly("1", "2", "3");
        assertThat(ClientFixture.errorOf(reader.ended())).isEqualTo(ErrorCode.NOT_A_MEMBER);
    }

    @Test
    void theLastMessagesAreAlsoReadIfOnlyMembersCanSeeTheChannel() {
        reader.start();
        settle();
        stored = 1;
        describeError = ErrorCode.NOT_A_MEMBER;

        reader.dropped();

        assertThat(settle()).containsExactly("1");
        assertThat(ClientFixture.errorOf(reader.ended())).isEqualTo(ErrorCode.NOT_A_MEMBER);
    }

    @Test
    void aHistoryThatEndsWithTheMembershipDoesNotChangeTheError() {
        reader.start();
        settle();
        member = false;
        historyError = ErrorCode.UNKNOWN_CONVERSATION;

        reader.catchUp();
        reader.dropped();

        assertThat(settle()).isEmpty();
        assertThat(ClientFixture.errorOf(reader.ended())).isEqualTo(ErrorCode.NOT_A_MEMBER);
    }

    @Test
    void aPeerThatIsNoMemberReadsNothing() {
        member = false;
        stored = 1;

        reader.start();

        assertThat(settle()).isEmpty();
        assertThat(ClientFixture.errorOf(reader.ended())).isEqualTo(ErrorCode.NOT_A_MEMBER);
    }

    @Override
    public void onMessage(HistoryMessage message) {
        events.add(Long.toString(message.id().sequence()));
        if (listenerThrows) {
            throw new IllegalStateException("a fault in the application");
        }
    }

    @Override
    public void onGap(long first, long last) {
        events.add("gap " + first + "-" + last);
    }

    @Override
    public CompletableFuture<GroupInfo> describe() {
        if (describeError != null) {
            return CompletableFuture.failedFuture(new PeerLinkException(describeError, "refused", "", false));
        }
        Optional<GroupRole> role = member ? Optional.of(GroupRole.MEMBER) : Optional.empty();
        return CompletableFuture.completedFuture(
                new GroupInfo("lobby", false, true, false, 1, role, 0, "", Optional.empty(), true, false, ""));
    }

    /** A page has two messages. */
    @Override
    public CompletableFuture<TimelinePage> after(long sequence) {
        reads++;
        if (historyError != null) {
            return CompletableFuture.failedFuture(new PeerLinkException(historyError, "refused", "", false));
        }
        if (reads <= outages) {
            return CompletableFuture.failedFuture(new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "", true));
        }
        long first = Math.max(sequence, trimmed) + 1;
        List<Messages> runs = LongStream.rangeClosed(first, stored)
                .limit(2)
                .mapToObj(each -> run(each, 1))
                .toList();
        return CompletableFuture.completedFuture(
                new TimelinePage(HistoryMessage.all(runs, Opener.none()), first + 1 < stored, "", trimmed, 0));
    }

    @Override
    public void later(Duration delay, Runnable task) {
        lane.add(task);
    }

    @Override
    public void watchAgain() {
        watchedAgain = true;
    }

    @Override
    public void unwatch() {}

    @Override
    public void report(PeerLinkException error) {
        reported.add(error);
    }
}
