package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.RouterInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Discovers the routers of a cluster and queries their status.
 *
 * <p>It queries the given addresses in parallel, then the members that those routers report, until no new address
 * appears. It reaches such a member through the router that reported it, and only then at its advertised address.
 */
final class ClusterScanner {
    /**
     * The result of querying one router.
     *
     * @param address the address to show
     * @param route the address for further calls; unlike a load balancer's, it always leads to this router
     * @param routerId the router's id; empty if unknown
     * @param info its status; empty if the query failed
     * @param failure the error code; empty on success
     */
    record ScanResult(String address, String route, String routerId, Optional<RouterInfo> info, String failure) {
        /** Whether the router is running but requires an operator key. */
        boolean requiresOperator() {
            return failure.equals(ErrorCode.OPERATOR_NEEDED.name());
        }

        /** The text to show in place of the role when the query failed. */
        String failureLabel() {
            return requiresOperator() ? "REFUSED" : "DOWN";
        }
    }

    private static final Executor THREADS = task -> {
        Thread thread = new Thread(task, "visitor");
        thread.setDaemon(true);
        thread.start();
    };

    private final Function<String, RouterInfo> query;

    private ClusterScanner(Function<String, RouterInfo> query) {
        this.query = query;
    }

    /**
     * Scans the cluster. {@code query} fetches the status at one address and is called on separate threads.
     *
     * @throws PeerLinkException OPERATOR_NEEDED if no router reported its status and at least one required a key
     */
    static List<ScanResult> of(Function<String, RouterInfo> query, List<String> servers) {
        return new ClusterScanner(query).scan(servers);
    }

    private List<ScanResult> scan(List<String> servers) {
        Set<String> seen = new HashSet<>();
        Set<String> routerIds = new HashSet<>();
        List<ScanResult> results = new ArrayList<>();
        Optional<PeerLinkException> refusal = Optional.empty();
        List<Target> next = servers.stream()
                .map(address -> new Target(address, Optional.empty()))
                .toList();
        while (!next.isEmpty()) {
            // Query in parallel, because a host that is down blocks its call until the timeout.
            List<CompletableFuture<Response>> responses = next.stream()
                    .filter(target -> seen.add(target.address()))
                    .map(target -> CompletableFuture.supplyAsync(() -> fetch(target), THREADS))
                    .toList();
            List<Response> answered = new ArrayList<>();
            for (CompletableFuture<Response> pending : responses) {
                Response response = pending.join();
                if (response.failure != null) {
                    PeerLinkException e = response.failure;
                    results.add(new ScanResult(
                            response.address,
                            response.address,
                            "",
                            Optional.empty(),
                            e.code().name()));
                    refusal = e.code() == ErrorCode.OPERATOR_NEEDED ? Optional.of(e) : refusal;
                } else if (response.info != null) {
                    String id = response.info.routerId();
                    // One router may be known by several names.
                    if (routerIds.add(id)) {
                        results.add(new ScanResult(
                                response.address, response.entry + "/" + id, id, Optional.of(response.info), ""));
                    }
                    answered.add(response);
                }
            }
            // A router that answered at a given address may be unreachable at the address that it advertises.
            next = answered.stream()
                    .flatMap(response -> Objects.requireNonNull(response.info).routers().stream()
                            .filter(router -> !routerIds.contains(router.routerId()))
                            .map(router -> new Target(
                                    router.clientAddress(), Optional.of(new Relay(response.entry, router.routerId())))))
                    .toList();
        }
        if (refusal.isPresent() && routerIds.isEmpty()) {
            throw refusal.get();
        }
        return named(results, routerIds);
    }

    private record Target(String address, Optional<Relay> relay) {}

    private record Relay(String entry, String routerId) {}

    /** @param entry the address that was called */
    private record Response(
            String address,
            String entry,
            @Nullable RouterInfo info,
            @Nullable PeerLinkException failure) {}

    private Response fetch(Target target) {
        return target.relay()
                .map(relay -> fetch(target.address(), relay.entry(), relay.entry() + "/" + relay.routerId()))
                .filter(relayed -> relayed.info != null)
                .orElseGet(() -> fetch(target.address(), target.address(), target.address()));
    }

    private Response fetch(String address, String entry, String route) {
        try {
            return new Response(address, entry, query.apply(route), null);
        } catch (PeerLinkException e) {
            return new Response(address, entry, null, e);
        }
    }

    /** Fills in the ids of unreachable routers, and drops the failed addresses of routers reached elsewhere. */
    private static List<ScanResult> named(List<ScanResult> results, Set<String> reached) {
        List<ScanResult> named = new ArrayList<>();
        for (ScanResult result : results) {
            String id = result.routerId().isEmpty() ? idOf(result.address(), results) : result.routerId();
            if (result.info().isPresent() || !reached.contains(id)) {
                named.add(new ScanResult(result.address(), result.route(), id, result.info(), result.failure()));
            }
        }
        return named;
    }

    private static String idOf(String address, List<ScanResult> results) {
        return results.stream()
                .flatMap(result -> result.info().stream())
                .flatMap(info -> info.routers().stream())
                .filter(router -> router.clientAddress().equals(address))
                .map(RouterInfo.RouterAddress::routerId)
                .findFirst()
                .orElse("");
    }

    /** Returns the ready leader with the highest term, if any. */
    static Optional<RouterInfo> leader(List<ScanResult> results) {
        return results.stream()
                .flatMap(result -> result.info().stream())
                .filter(RouterInfo::ready)
                .max(java.util.Comparator.comparingLong(RouterInfo::term));
    }

    static CliException unknownRouter(String router) {
        return new CliException(
                ExitCode.NOT_FOUND,
                "UNKNOWN_ROUTER",
                "no router " + router + " in this cluster",
                "list the routers with: peerlink cluster members");
    }
}
