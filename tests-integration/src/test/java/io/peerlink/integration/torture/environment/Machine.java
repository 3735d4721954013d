package io.peerlink.integration.torture.environment;

import io.peerlink.cli.local.RouterPlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.OS;

/** The processors that all routers of a run share. */
public final class Machine {
    private static final int PROCESSORS = processors();

    private Machine() {}

    public static double routersPerProcessor(int routers) {
        return (double) routers / PROCESSORS;
    }

    /** Multiplies a time limit by the routers per processor. A machine with a processor for each router gets the strict limit. */
    public static Duration scaled(Duration strict, int routers) {
        return strict.multipliedBy(Math.max(routers, PROCESSORS)).dividedBy(PROCESSORS);
    }

    /**
     * Starts the router in its own session, to which Linux's autogroup scheduling gives a share of the processors. Otherwise Linux divides
     * them by thread, and the one thread that applies a backlog competes with every busy thread of the other routers and the clients.
     */
    public static RouterPlacement withOwnShare(RouterPlacement place) {
        if (!OS.LINUX.isCurrentOs()) {
            return place;
        }
        List<String> prefix = new ArrayList<>(List.of("setsid"));
        prefix.addAll(place.prefix());
        return new RouterPlacement(place.host(), prefix, place.environment(), place.listener());
    }

    /** Maven sets the processor count of a test's JVM, which can therefore exceed that of the machine. */
    private static int processors() {
        int reported = Runtime.getRuntime().availableProcessors();
        if (!OS.LINUX.isCurrentOs()) {
            return reported;
        }
        return Math.min(reported, Integer.parseInt(Command.run("nproc").strip()));
    }
}
