package io.peerlink.cli.command.cluster;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.RouterInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A visit to every router of a cluster: those that were named, and those that they know of. */
final class ClusterScanner {
    /**
     * One router visited.
     *
     * @param routerId empty if nobody told
     * @param info empty if it did not answer
     * @param failure why it did not; empty if it did
     */
    record Stop(String address, String routerId, Optional<RouterInfo> info, String failure) {
        /** Whether it runs, but tells nothing to whoever asks. */
        boolean isSecretive() {
            return failure.equals(ErrorCode.OPERATOR_NEEDED.name());
        }

        /** What to show for its role while it tells none. */
        String silence() {
            return isSecretive() ? "REFUSED" : "DOWN";
        }
    }

    private static final Executor VISITORS = task -> {
        Thread visitor = new Thread(task, "visitor");
        visitor.setDaemon(true);
        visitor.start();
    };

    private final Function<String, RouterInfo> visit;

    private ClusterScanner(Function<String, RouterInfo> visit) {
        this.visit = visit;
    }

    /**
     * Visits all; {@code visit} asks the router at an address how it is, on threads of its own.
     *
     * @throws PeerLinkException OPERATOR_NEEDED if that is why none of them tells anything
     */
    static List<Stop> of(Function<String, RouterInfo> visit, List<String> servers) {
        return new ClusterScanner(visit).visitAll(servers);
    }

    private List<Stop> visitAll(List<String> servers) {
        Set<String> seen = new HashSet<>();
        Set<String> routerIds = new HashSet<>();
        List<Stop> stops = new ArrayList<>();
        Optional<PeerLinkException> refusal = Optional.empty();
        List<String> next = servers;
        while (!next.isEmpty()) {
            // At once: one that is switched off keeps its caller waiting.
            List<CompletableFuture<Visit>> visits = next.stream()
                    .filter(seen::add)
                    .map(address -> CompletableFuture.supplyAsync(() -> visit(address), VISITORS))
                    .toList();
            List<RouterInfo.RouterAddress> advertised = new ArrayList<>();
            for (CompletableFuture<Visit> visiting : visits) {
                Visit visit = visiting.join();
                if (visit.failure != null) {
                    PeerLinkException e = visit.failure;
                    stops.add(new Stop(
                            visit.address, "", Optional.empty(), e.code().name()));
                    refusal = e.code() == ErrorCode.OPERATOR_NEEDED ? Optional.of(e) : refusal;
                } else if (visit.info != null) {
                    // One router may be known by several names.
                    if (routerIds.add(visit.info.routerId())) {
                        stops.add(new Stop(visit.address, visit.info.routerId(), Optional.of(visit.info), ""));
                    }
                    advertised.addAll(visit.info.routers());
                }
            }
            // A router that answered at a given address may be unreachable at the address that it advertises.
            next = advertised.stream()
                    .filter(router -> !routerIds.contains(router.routerId()))
                    .map(RouterInfo.RouterAddress::clientAddress)
                    .toList();
        }
        if (refusal.isPresent() && routerIds.isEmpty()) {
            throw refusal.get();
        }
        return named(stops, routerIds);
    }

    private record Visit(
            String address,
            @Nullable RouterInfo info,
            @Nullable PeerLinkException failure) {}

    private Visit visit(String address) {
        try {
            return new Visit(address, visit.apply(address), null);
        } catch (PeerLinkException e) {
            return new Visit(address, null, e);
        }
    }

    /** Names the silent ones by what the others say, and drops a silent address of a router that was met elsewhere. */
    private static List<Stop> named(List<Stop> stops, Set<String> met) {
        List<Stop> named = new ArrayList<>();
        for (Stop stop : stops) {
            String id = stop.routerId().isEmpty() ? idOf(stop.address(), stops) : stop.routerId();
            if (stop.info().isPresent() || !met.contains(id)) {
                named.add(new Stop(stop.address(), id, stop.info(), stop.failure()));
            }
        }
        return named;
    }

    private static String idOf(String address, List<Stop> stops) {
        return stops.stream()
                .flatMap(stop -> stop.info().stream())
                .flatMap(info -> info.routers().stream())
                .filter(router -> router.clientAddress().equals(address))
                .map(RouterInfo.RouterAddress::routerId)
                .findFirst()
                .orElse("");
    }

    /** The leader that serves, if one was met. */
    static Optional<RouterInfo> leader(List<Stop> stops) {
        return stops.stream()
                .flatMap(stop -> stop.info().stream())
                .filter(RouterInfo::ready)
                .max(java.util.Comparator.comparingLong(RouterInfo::term));
    }
}
