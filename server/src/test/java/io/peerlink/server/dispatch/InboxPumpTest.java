package io.peerlink.server.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import io.peerlink.statemachine.StateView.ReceiptView;
import io.peerlink.statemachine.StateView.RecipientState;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs the pump on a task queue that the test drains. There are no threads, so every interleaving is deterministic. */
final class InboxPumpTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final RecordingSink sink = new RecordingSink();
    private final Inbox inbox = new Inbox();
    private final AtomicInteger stalled = new AtomicInteger();
    private final InboxPump pump =
            new InboxPump(new InboxPump.Subscription("bob", 0, InboxFilter.ALL), sink, inbox, tasks::add, stalled);

    @Test
    void pushesNothingWithoutCredit() {
        inbox.head = 5;

        pump.wake();
        runTasks();

        assertThat(sink.sequences).isEmpty();
    }

    @Test
    void pushesWithinCreditAndResumesWhenMoreIsGranted() {
        inbox.head = 5;

        pump.addCredit(3);
        runTasks();
        assertThat(sink.sequences).containsExactly(1L, 2L, 3L);
        pump.addCredit(10);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void stopsWhileTheSinkIsNotReady() {
        inbox.head = 5;
        sink.ready = false;

        pump.addCredit(10);
        runTasks();
        assertThat(sink.sequences).isEmpty();
        sink.ready = true;
        pump.wake();
        runTasks();

        assertThat(sink.sequences).hasSize(5);
    }

    @Test
    void countsAsStalledUntilTheSinkIsReadyOrThePumpIsClosed() {
        inbox.head = 5;
        sink.ready = false;
        pump.addCredit(10);
        runTasks();
        pump.wake();
        runTasks();
        assertThat(stalled).hasValue(1);
        sink.ready = true;
        pump.wake();
        runTasks();
        assertThat(stalled).hasValue(0);

        inbox.head = 6;
        sink.ready = false;
        pump.headMoved(6);
        runTasks();
        assertThat(stalled).hasValue(1);
        pump.close();
        assertThat(stalled).hasValue(0);
    }

    @Test
    void readsSmallerPagesWhileManySinksStall() {
        inbox.head = 1;
        pump.addCredit(10);
        runTasks();
        long usual = inbox.bytesMax;

        stalled.set(100);
        inbox.head = 2;
        pump.headMoved(2);
        runTasks();

        assertThat(inbox.bytesMax).isPositive().isLessThan(usual / 4);
    }

    @Test
    void stopsReadingAtEndOfInboxUntilNextAppend() {
        inbox.head = 2;
        pump.addCredit(10);
        runTasks();
        int reads = inbox.reads;

        pump.wake();
        runTasks();
        assertThat(inbox.reads).isEqualTo(reads);
        inbox.head = 3;
        pump.headMoved(3);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L, 3L);
    }

    @Test
    void pushesAPageThatIsInMemoryWithoutThePumpExecutor() {
        pump.addCredit(10);
        runTasks();
        inbox.inMemory = true;
        inbox.head = 2;

        pump.headMoved(2);

        assertThat(sink.sequences).containsExactly(1L, 2L);
        assertThat(tasks).isEmpty();
    }

    @Test
    void neverReadsTheTablesOnTheEventLoop() {
        pump.addCredit(10);
        runTasks();
        int tableReads = inbox.tableReads;
        inbox.head = 2;

        pump.headMoved(2);
        assertThat(inbox.tableReads).isEqualTo(tableReads);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L);
    }

    @Test
    void pushFromMemoryRespectsCreditAndReadiness() {
        pump.addCredit(2);
        runTasks();
        inbox.inMemory = true;
        inbox.head = 3;
        sink.ready = false;

        pump.headMoved(3);
        runTasks();
        assertThat(sink.sequences).isEmpty();
        sink.ready = true;
        pump.headMoved(3);
        runTasks();
        assertThat(sink.sequences).containsExactly(1L, 2L);
        pump.addCredit(1);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L, 3L);
    }

    @Test
    void anAppendDuringAPushFromMemoryIsNotMissed() {
        pump.addCredit(10);
        runTasks();
        inbox.inMemory = true;
        inbox.head = 1;
        inbox.afterRead = () -> {
            inbox.afterRead = () -> {};
            inbox.head = 2;
            pump.headMoved(2);
        };

        pump.headMoved(1);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L);
    }

    /** The caller is the apply thread, where an exception halts the router. */
    @Test
    void aStoppedEventLoopClosesThePump() {
        sink.eventLoop = task -> {
            throw new RejectedExecutionException();
        };
        inbox.head = 1;

        pump.headMoved(1);
        pump.addCredit(10);

        assertThat(tasks).isEmpty();
    }

    @Test
    void appendBetweenReadAndEndIsNotMissed() {
        inbox.head = 2;
        inbox.afterRead = () -> {
            inbox.head = 3;
            pump.headMoved(3);
            inbox.afterRead = () -> {};
        };

        pump.addCredit(10);
        runTasks();

        assertThat(sink.sequences).containsExactly(1L, 2L, 3L);
    }

    @Test
    void longBacklogIsPushedInTurns() {
        inbox.head = 10_000;

        pump.addCredit(10_000);
        tasks.remove().run();

        assertThat(sink.sequences).hasSizeLessThan(10_000);
        runTasks();
        assertThat(sink.sequences).hasSize(10_000).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void closedPumpPushesNothing() {
        inbox.head = 5;
        pump.addCredit(10);

        pump.close();
        runTasks();

        assertThat(sink.sequences).isEmpty();
    }

    @Test
    void readFailureIsReportedOnce() {
        inbox.head = 5;
        inbox.afterRead = () -> {
            throw new LogUnavailableException("closed");
        };

        pump.addCredit(10);
        runTasks();
        pump.wake();
        runTasks();

        assertThat(sink.failures).isEqualTo(1);
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** An inbox of receipts 1..head. */
    private static final class Inbox implements LinearizableReads {
        private long head;
        private int reads;
        private int tableReads;
        private boolean inMemory;
        private long bytesMax;
        private Runnable afterRead = () -> {};

        @Override
        public CompletableFuture<Void> awaitReadIndex() {
            return new CompletableFuture<>();
        }

        @Override
        public <T> T read(Function<StateView, T> query) {
            reads++;
            StateView view = (StateView) Proxy.newProxyInstance(
                    StateView.class.getClassLoader(), new Class<?>[] {StateView.class}, (proxy, method, arguments) -> {
                        bytesMax = (long) arguments[4];
                        InboxPage page = page((long) arguments[1], (int) arguments[3]);
                        if (method.getName().equals("continueInboxFromMemory")) {
                            return inMemory ? Optional.of(page) : Optional.empty();
                        }
                        assertThat(method.getName()).isIn("readInbox", "continueInbox");
                        tableReads++;
                        return page;
                    });
            T answer = query.apply(view);
            afterRead.run();
            return answer;
        }

        private InboxPage page(long after, int entriesMax) {
            List<InboxEntry> entries = new ArrayList<>();
            long upTo = Math.min(head, after + entriesMax);
            for (long sequence = after + 1; sequence <= upTo; sequence++) {
                entries.add(new InboxEntry.ReceiptEntry(
                        sequence, new ReceiptView(RecipientState.DELIVERED, "carol", "bob~carol", 1, 1, 1)));
            }
            return new InboxPage(entries, upTo, upTo < head);
        }
    }

    private static final class RecordingSink implements DeliverySink {
        private final List<Long> sequences = new ArrayList<>();
        private boolean ready = true;
        private int failures;
        private Executor eventLoop = Runnable::run;

        @Override
        public Executor eventLoop() {
            return eventLoop;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void push(InboxPage page) {
            page.entries().forEach(entry -> sequences.add(entry.inboxSequence()));
        }

        @Override
        public void pushEnded(List<InboxRange> ranges) {
            throw new AssertionError("not asked for");
        }

        @Override
        public void verified(boolean sameHistory) {
            throw new AssertionError("not asked for");
        }

        @Override
        public void fail(RuntimeException cause) {
            failures++;
        }
    }
}
