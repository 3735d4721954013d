package io.peerlink.server.submit;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.statemachine.Formats;
import io.peerlink.text.IssuerNames;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the leader's restrictions on the issuers' users into each entry. The state machine enforces them, so they hold for the clients of
 * every router and protocol. Thread-safe.
 *
 * <p>The first entries of each process also offer a random secret for each community's names. The state machine keeps the first offer.
 */
public final class IssuerRulesLog implements CommandLog {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CommandLog log;
    private final List<IssuerRules> rules;
    private final List<IssuerRules> rulesWithSecrets;
    private volatile boolean hasOffered;

    /** @param log gets entries whose format is final */
    public IssuerRulesLog(CommandLog log, List<Issuer> issuers) {
        this.log = log;
        this.rules = issuers.stream()
                .filter(issuer -> !issuer.rules().equals(Issuer.UserRules.NONE))
                .map(issuer -> logged(issuer.name(), issuer.rules()))
                .toList();
        this.rulesWithSecrets = issuers.stream()
                .map(issuer -> logged(issuer.name(), issuer.rules()).toBuilder()
                        .setNameSecret(issuer.signIn().isPresent() ? newSecret() : ByteString.EMPTY)
                        .build())
                .toList();
        this.hasOffered = issuers.stream().allMatch(issuer -> issuer.signIn().isEmpty());
    }

    private static ByteString newSecret() {
        byte[] secret = new byte[IssuerNames.SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return ByteString.copyFrom(secret);
    }

    private static IssuerRules logged(String issuer, Issuer.UserRules rules) {
        IssuerRules.Builder logged = IssuerRules.newBuilder()
                .setIssuer(issuer)
                .setSendsPerMinute(rules.sendsPerMinute())
                .setBytesPerDay(rules.quota().bytesPerDay())
                .setRoomsPerDay(rules.quota().roomsPerDay())
                .setIsolated(rules.isolated())
                .setFixedProfiles(rules.fixedProfiles())
                .setEmojiReactions(rules.emojiReactions())
                .setJoinsPublicGroups(rules.joinsPublicGroups())
                .setManagesRooms(rules.managesRooms())
                .addAllReactions(rules.changes().reactions());
        rules.changes().editWindow().map(Duration::toMillis).ifPresent(logged::setEditWindowMs);
        rules.changes().retractWindow().map(Duration::toMillis).ifPresent(logged::setRetractWindowMs);
        return logged.build();
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        if (!hasOffered && batch.getFormat() >= Formats.VERSION_0_9) {
            CompletableFuture<AppendResult> result =
                    log.append(batch.toBuilder().addAllIssuers(rulesWithSecrets).build());
            return result.thenApply(offer -> {
                if (offer instanceof AppendResult.Applied) {
                    hasOffered = true;
                }
                return offer;
            });
        }
        return log.append(
                rules.isEmpty() ? batch : batch.toBuilder().addAllIssuers(rules).build());
    }
}
