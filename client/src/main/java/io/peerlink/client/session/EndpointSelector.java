package io.peerlink.client.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The servers to try: where a router pointed first, then the configured ones, then the learned. Session thread only. */
final class EndpointSelector {
    private static final int ADDRESSES_MAX = 32;

    private final Set<String> configured;
    private final Predicate<String> strangers;
    private final Set<String> learned = new LinkedHashSet<>();
    private @Nullable String hint;

    /**
     * Begins with the configured ones.
     *
     * @param strangers whether a redirect may lead to an address that is neither configured nor learned
     */
    EndpointSelector(List<String> configured, Predicate<String> strangers) {
        this.configured = new LinkedHashSet<>(configured);
        this.strangers = strangers;
    }

    /** The leader told all its routers; what was learned before may be gone. */
    void learn(List<String> addresses) {
        learned.clear();
        addresses.stream()
                .filter(EndpointSelector::isAddress)
                .limit(ADDRESSES_MAX)
                .forEach(learned::add);
    }

    /** A router named the leader. */
    void hint(String address) {
        hint = isAddress(address) && mayFollow(address) ? address : null;
    }

    private boolean mayFollow(String address) {
        return configured.contains(address) || learned.contains(address) || strangers.test(address);
    }

    boolean isConfigured(String address) {
        return configured.contains(address);
    }

    /** Whether the user gave no other address, as for a load balancer. */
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
     * Whom to ask first: who was named as the leader; else the lost one, which may have closed a connection only, and one of the others,
     * which knows as soon as all of them who leads next. Empty if nothing is known.
     *
     * @param lost the address of the leader that is gone; empty: none was
     * @param chance from 0 to 1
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
