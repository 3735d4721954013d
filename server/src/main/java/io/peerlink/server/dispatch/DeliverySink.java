package io.peerlink.server.dispatch;

import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import java.util.List;
import java.util.concurrent.Executor;

/** Where a pump pushes: one subscribed session. Called by one thread at a time. */
public interface DeliverySink {
    /** The thread that writes to the transport. A push from there needs no further hand-off. Any thread may ask. */
    Executor eventLoop();

    /** Whether the transport takes more without buffering. When it turns true again, the sink wakes its pump. */
    boolean isReady();

    /** Pushes a page; never blocks. */
    void push(InboxPage page);

    /** Reports messages that were pushed and have since become EXPIRED or LEFT; never blocks. */
    void pushEnded(List<InboxRange> ranges);

    /** The result of checking {@link InboxPump.Subscription#lastReceived}, before any push. After {@code false} no push will come. */
    void verified(boolean sameHistory);

    /** The inbox cannot be read any more; no further push will come. */
    void fail(RuntimeException cause);
}
