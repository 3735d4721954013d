package io.peerlink.server.dispatch;

import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import java.util.List;
import java.util.concurrent.Executor;

/** A subscribed session, to which a pump pushes deliveries. Called by one thread at a time. */
public interface DeliverySink {
    /** Returns the event loop that writes to the transport. A push from that thread needs no hand-off. Any thread may call this. */
    Executor eventLoop();

    /** Returns true if the transport accepts more data without buffering. The sink wakes its pump when it becomes ready again. */
    boolean isReady();

    /** Pushes a page; never blocks. */
    void push(InboxPage page);

    /** Reports messages that were pushed and have since become EXPIRED or LEFT; never blocks. */
    void pushEnded(List<InboxRange> ranges);

    /** Reports the result of checking {@link InboxPump.Subscription#lastReceived}, before any push. No push follows {@code false}. */
    void verified(boolean sameHistory);

    /** Reports that the inbox can no longer be read. No push follows. */
    void fail(RuntimeException cause);
}
