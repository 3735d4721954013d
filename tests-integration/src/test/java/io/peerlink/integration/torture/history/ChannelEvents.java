package io.peerlink.integration.torture.history;

/** Encodes the records about the watched channel. The field {@code other} is a watcher, and {@code place} a sequence. */
public final class ChannelEvents {
    private ChannelEvents() {}

    public static Event watched(int watcher) {
        return of(Kind.CHANNEL_WATCHED).other(watcher);
    }

    public static Event sent(long sequence, String content) {
        return of(Kind.CHANNEL_SENT).place(sequence).hash(content.hashCode());
    }

    public static Event seen(int watcher, long sequence, String content) {
        return of(Kind.CHANNEL_SEEN).other(watcher).place(sequence).hash(content.hashCode());
    }

    public static Event missed(int watcher, long first, long last) {
        return of(Kind.CHANNEL_MISSED).other(watcher).place(first).number(last);
    }

    public static Event stored(long sequence, String content) {
        return of(Kind.CHANNEL_STORED).place(sequence).hash(content.hashCode());
    }

    public static Event trimmed(long upTo) {
        return of(Kind.CHANNEL_TRIMMED).place(upTo);
    }

    private static Event of(Kind kind) {
        return Event.of(kind, Op.NONE, -1, -1, 0);
    }
}
