package io.peerlink.server.edge.notification;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Counts the attempts of one medium by their result. Thread-safe. */
public final class Tally {
    /** How an attempt ended. */
    public enum Result {
        SENT,
        /** It will be repeated, or its caller gets the error. */
        FAILED,
        /** The push service or the relay refused it for good. */
        REFUSED,
        /** The subscription no longer exists. */
        GONE
    }

    private final Multiset<Result> counts = ConcurrentHashMultiset.create();
    private final Supplier<Collection<Health>> services;

    Tally(Supplier<Collection<Health>> services) {
        this.services = services;
    }

    Result add(Result result) {
        counts.add(result);
        return result;
    }

    public long count(Result result) {
        return counts.count(result);
    }

    /** Describes the push services, or the relay, whose last attempt failed. */
    public List<String> failures() {
        return services.get().stream()
                .flatMap(health -> health.failure().stream())
                .sorted()
                .toList();
    }
}
