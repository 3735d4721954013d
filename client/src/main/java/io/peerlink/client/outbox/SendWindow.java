package io.peerlink.client.outbox;

/**
 * Limits the requests without an outcome, their bytes, and the outcomes whose futures have not completed yet. The last limit keeps outcomes
 * from piling up behind slow callbacks. It does not apply to a caller whose thread may be needed to complete those futures, which would
 * deadlock. Guarded by the outbox.
 */
final class SendWindow {
    private final int requestsMax;
    private final long bytesMax;
    private int requests;
    private long bytes;
    private int completing;

    SendWindow(int requestsMax, long bytesMax) {
        this.requestsMax = requestsMax;
        this.bytesMax = bytesMax;
    }

    boolean hasRoomFor(int size, boolean neededByCompletions) {
        return requests < requestsMax
                && (bytes == 0 || bytes + size <= bytesMax)
                && (neededByCompletions || completing < requestsMax);
    }

    void enter(int size) {
        requests++;
        bytes += size;
    }

    void leave(int size) {
        requests--;
        bytes -= size;
    }

    void beginCompleting(int count) {
        completing += count;
    }

    void endCompleting(int count) {
        completing -= count;
    }

    int requests() {
        return requests;
    }

    int requestsMax() {
        return requestsMax;
    }

    long bytesMax() {
        return bytesMax;
    }
}
