package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import java.util.ArrayList;
import java.util.List;

/** Counts the traffic of the watched channel. */
public final class ChannelCounts {
    private static final int MINIMUM = 10;

    private long watchers;
    private long sent;
    private long seen;

    ChannelCounts() {}

    void on(Event event) {
        switch (event.kind()) {
            case CHANNEL_WATCHED -> watchers++;
            case CHANNEL_SENT -> sent++;
            case CHANNEL_SEEN -> seen++;
            default -> {}
        }
    }

    /** Lists the operations that were too rare for the run to prove anything. */
    public List<String> missing() {
        List<String> missing = new ArrayList<>();
        Traffic.require(missing, seen, "messages shown to the channel's watchers", MINIMUM);
        return missing;
    }

    @Override
    public String toString() {
        return "channel: " + sent + " messages acknowledged, " + seen + " shown to " + watchers + " watchers";
    }
}
