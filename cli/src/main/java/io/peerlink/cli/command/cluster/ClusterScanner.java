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

/**
 * Discovers the routers of a cluster and queries their status.
 *
 * <p>It queries the given addresses in parallel, then the members that those routers report, until no new address
 * appears.
 */
final class ClusterScanner {
    /**
     * The result of querying one router.
     *
     * @param routerId the router's id; empty if unknown
     * @param info its status; empty if the query failed
     * @param failure the error code; empty on success
     */
    record ScanResult(String address, String routerId, Optional<RouterInfo> info, String failure) {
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
        List<String> next = servers;
        while (!next.isEmpty()) {
            // At once: one that is switched off keeps its caller waiting.
            List<CompletableFuture<Response>> responses = next.stream()
                    .filter(seen::add)
                    .map(address -> CompletableFuture.supplyAsync(() -> fetch(address), THREADS))
                    .toList();
            List<RouterInfo.RouterAddress> advertised = new ArrayList<>();
            for (CompletableFuture<Response> pending : responses) {
                Response response = pending.join();
                if (response.failure != null) {
                    PeerLinkException e = response.failure;
                    results.add(new ScanResult(
                            response.address, "", Optional.empty(), e.code().name()));
                    refusal = e.code() == ErrorCode.OPERATOR_NEEDED ? Optional.of(e) : refusal;
                } else if (response.info != null) {
                    // One router may be known by several names.
                    if (routerIds.add(response.info.routerId())) {
                        results.add(new ScanResult(
                                response.address, response.info.routerId(), Optional.of(response.info), ""));
                    }
                    advertised.addAll(response.info.routers());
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
        return named(results, routerIds);
    }

    private record Response(
            String address,
            @Nullable RouterInfo info,
            @Nullable PeerLinkException failure) {}

    private Response fetch(String address) {
        try {
            return new Response(address, query.apply(address), null);
        } catch (PeerLinkException e) {
            return new Response(address, null, e);
        }
    }

    /** Fills in the ids of unreachable routers, and drops the failed addresses of routers reached elsewhere. */
    private static List<ScanResult> named(List<ScanResult> results, Set<String> met) {
        List<ScanResult> named = new ArrayList<>();
        for (ScanResult result : results) {
            String id = result.routerId().isEmpty() ? idOf(result.address(), results) : result.routerId();
            if (result.info().isPresent() || !met.contains(id)) {
                named.add(new ScanResult(result.address(), id, result.info(), result.failure()));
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
}
