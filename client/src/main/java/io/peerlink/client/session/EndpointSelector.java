package io.peerlink.client.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Orders the servers to try: the hinted leader, then the configured addresses, then the learned ones. Session thread only. */
final class EndpointSelector {
    private static final int ADDRESSES_MAX = 32;

    private final Set<String> configured;
    private final Predicate<String> mayFollowUnknown;
    private final Set<String> learned = new LinkedHashSet<>();
    private @Nullable String hint;

    /** @param mayFollowUnknown tests whether a redirect may lead to an address that is neither configured nor learned */
    EndpointSelector(List<String> configured, Predicate<String> mayFollowUnknown) {
        this.configured = new LinkedHashSet<>(configured);
        this.mayFollowUnknown = mayFollowUnknown;
    }

    /** Replaces the learned addresses with the leader's current list of routers. */
    void learn(List<String> addresses) {
        learned.clear();
        addresses.stream()
                .filter(EndpointSelector::isAddress)
                .limit(ADDRESSES_MAX)
                .forEach(learned::add);
    }

    /** Records the leader's address as reported by a router. */
    void hint(String address) {
        hint = isAddress(address) && mayFollow(address) ? address : null;
    }

    private boolean mayFollow(String address) {
        return configured.contains(address) || learned.contains(address) || mayFollowUnknown.test(address);
    }

    boolean isConfigured(String address) {
        return configured.contains(address);
    }

    /** Returns true if this is the only configured address, as with a load balancer. */
    boolean isOnlyConfigured(String address) {
        return configured.size() == 1 && configured.contains(address);
    }

    boolean allConfigured(Predicate<String> condition) {
        return configured.stream().allMatch(condition);
    }

    Optional<String> hint() {
        return Optional.ofNullable(hint);
    }

    /**
     * Returns the addresses to try first: the hinted leader if there is one. Otherwise returns the lost leader, which may only have closed
     * the connection, and one random other router, which learns of a new leader as early as any. Returns an empty list if neither is known.
     *
     * @param lost the address of the lost leader; empty if there is none
     * @param chance a random number from 0 to 1
     */
    List<String> first(String lost, double chance) {
        if (hint != null) {
            return List.of(hint);
        }
        List<String> others = order();
        if (lost.isEmpty() || !others.remove(lost) || others.isEmpty()) {
            return List.of();
        }
        return List.of(lost, others.get((int) (chance * others.size()) % others.size()));
    }

    List<String> order() {
        Set<String> all = new LinkedHashSet<>();
        hint().ifPresent(all::add);
        all.addAll(configured);
        all.addAll(learned);
        return new ArrayList<>(all);
    }

    private static boolean isAddress(String text) {
        return Endpoint.find(text).isPresent();
    }
}
