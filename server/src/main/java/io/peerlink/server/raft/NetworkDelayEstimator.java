package io.peerlink.server.raft;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the network delay as the shortest latency of the last 10 to 20 s, as TCP BBR does. The minimum leaves out the waits for CPU
 * time, which pipelining would make worse. Any thread may read the estimate, but callers must serialize {@link #add}.
 */
public final class NetworkDelayEstimator {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long periodStartNanos;
    private long currentMin = Long.MAX_VALUE;
    private long previousMin = Long.MAX_VALUE;
    private volatile NetworkDelay estimate = NetworkDelay.NONE;

    /** Records a request that needed no disk write. */
    public void add(long sentNanos, long answeredNanos) {
        if (currentMin == Long.MAX_VALUE || answeredNanos - periodStartNanos >= PERIOD_NANOS) {
            periodStartNanos = answeredNanos;
            previousMin = currentMin;
            currentMin = Long.MAX_VALUE;
        }
        currentMin = Math.min(currentMin, answeredNanos - sentNanos);
        estimate = new NetworkDelay(Math.min(previousMin, currentMin));
    }

    public NetworkDelay estimate() {
        return estimate;
    }
}
