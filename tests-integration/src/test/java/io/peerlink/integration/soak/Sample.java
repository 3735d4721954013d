package io.peerlink.integration.soak;

import io.peerlink.integration.soak.load.Census;
import java.util.Map;

/**
 * The size of one router at one time.
 *
 * @param created what the load had created by then
 */
record Sample(Map<Census.Item, Long> created, Map<Gauge.Series, Long> values) {
    long value(Gauge.Series series) {
        return values.getOrDefault(series, 0L);
    }

    /** Returns the part of the value that the routers may not keep for good. It is negative if they keep less than they may. */
    long excess(Gauge.Series series) {
        return value(series) - KeptForGood.allowance(series, created);
    }
}
