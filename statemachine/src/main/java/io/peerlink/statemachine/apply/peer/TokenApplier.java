package io.peerlink.statemachine.apply.peer;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.CreateToken;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.log.v1.RevokeToken;
import io.peerlink.log.v1.TokenGrant;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.SignInOrigin;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates and revokes API tokens. Creating one also deletes the peer's expired tokens. */
public final class TokenApplier {
    private static final long TTL_MS_MAX = Long.MAX_VALUE / 4;
    private static final int ID_BYTES = 8;
    private static final int ENDED_ANCESTORS_PER_END = 16;

    private final EntryState state;

    public TokenApplier(EntryState state) {
        this.state = state;
    }

    public Outcome create(CreateToken command) {
        Rejection refusal = Callers.refusal(state, command.getCaller());
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        String peer = command.getCaller().getPeer();
        TokenGrant grant = command.getToken();
        long expiresAtMs = grant.getTtlMs() <= 0 ? 0 : state.clockMs() + Math.min(grant.getTtlMs(), TTL_MS_MAX);
        TokenView parent = parent(command.getCaller());
        if (parent != null) {
            int implied = state.entry().reached(Formats.VERSION_0_4) ? command.getImpliedScopes() : 0;
            if ((grant.getScopes() & ~(parent.scopes() | implied)) != 0) {
                return new Outcome.Refused(Rejection.NOT_PERMITTED);
            }
            if (expiresAtMs == 0 || parent.hasExpired(expiresAtMs)) {
                expiresAtMs = parent.expiresAtMs();
            }
        }
        List<TokenView> live = state.tokens().removeIf(peer, token -> token.hasExpired(state.clockMs()));
        if (Integer.compareUnsigned(live.size(), command.getTokensMax()) >= 0) {
            return new Outcome.Refused(Rejection.TOO_MANY_TOKENS);
        }
        return new Outcome.TokenCreated(state.tokens()
                .add(
                        peer,
                        grant,
                        expiresAtMs,
                        lineage(command.getCaller(), live),
                        parent == null ? "" : parent.issuer()));
    }

    /**
     * Returns the caller's token and its ancestors. Years of rotation must not lengthen the list, so it keeps only the oldest and the newest
     * of those that have ended. The oldest stay, so that a thief cannot hide a token's origin by replacing it repeatedly.
     */
    List<Long> lineage(Caller caller, List<TokenView> live) {
        if (!state.entry().reached(Formats.VERSION_0_5) || caller.getToken().isEmpty()) {
            return List.of();
        }
        List<Long> lineage = new ArrayList<>(state.tokens().ancestors(caller.getPeer(), caller.getToken()));
        lineage.add(Tokens.id(caller.getToken()));
        List<Long> liveIds = live.stream().map(token -> Tokens.id(token.hash())).toList();
        if (!state.entry().reached(Formats.VERSION_0_6)) {
            return liveIds.stream().filter(lineage::contains).toList();
        }
        List<Long> ended = lineage.stream().filter(id -> !liveIds.contains(id)).toList();
        if (ended.size() > 2 * ENDED_ANCESTORS_PER_END) {
            lineage.removeAll(ended.subList(ENDED_ANCESTORS_PER_END, ended.size() - ENDED_ANCESTORS_PER_END));
        }
        return List.copyOf(lineage);
    }

    /** Returns the credential whose scopes and expiry bound a new token; null for a key. */
    private @Nullable TokenView parent(Caller caller) {
        if (caller.hasJwt()) {
            JwtGrant jwt = caller.getJwt();
            return new TokenView(
                    ByteString.EMPTY, jwt.getScopes(), "", 0, jwt.getExpiresAtMs(), "", SignInOrigin.ORIGIN_NONE);
        }
        return state.tokens().valid(caller.getPeer(), caller.getToken());
    }

    public Outcome revoke(RevokeToken command) {
        boolean byOperator = !command.getOperator().isEmpty() && state.entry().reached(Formats.QUEUES_AND_CHAT);
        Rejection refusal = byOperator ? null : Callers.refusal(state, command.getCaller());
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        String peer = command.getCaller().getPeer();
        long id = command.getId().size() == ID_BYTES ? Tokens.id(command.getId()) : 0;
        boolean leaked =
                (byOperator || command.getCompromised()) && state.entry().reached(Formats.VERSION_0_4);
        boolean remembers = state.entry().reached(Formats.VERSION_0_6);
        boolean exists = command.getId().size() == ID_BYTES
                && Tokens.all(state.transaction(), peer).stream()
                        .anyMatch(token -> token.hash().startsWith(command.getId()));
        // The id 0 stands for the credentials that are not tokens.
        if (!exists && !(leaked && remembers && id != 0 && findTraces(peer, id))) {
            return new Outcome.Refused(Rejection.UNKNOWN_TOKEN);
        }
        remove(peer, List.of(command.getId()));
        if (remembers) {
            state.peers().tokenRevoked(peer, id);
        }
        if (leaked) {
            endTraces(command.getCaller(), id);
        }
        return new Outcome.AccessChanged(state.clockMs());
    }

    /** Ends what a leaked token has created: tokens, webhooks, schedules and an email address. */
    void endTraces(Caller caller, long id) {
        String peer = caller.getPeer();
        List<ByteString> descendants = descendants(caller, id);
        remove(peer, descendants);
        webhookOwners(peer).forEach(owner -> state.webhooks().revoke(owner, peer, id));
        List<Long> addressSetBy = Contacts.of(state.transaction(), peer).getAddressSetByList();
        if (addressSetBy.contains(id) && addressSetBy.getFirst() != Tokens.id(caller.getToken())) {
            Contacts.retireAddress(state, peer);
        }
        new ScheduleRevocation(state).ofToken(peer, id);
        if (state.entry().reached(Formats.VERSION_0_6)) {
            // What a descendant created after the token had ended may not list that token.
            descendants.forEach(descendant -> endTraces(caller, Tokens.id(descendant)));
        }
    }

    /** Returns true if a token with this id has existed. Only the search that fails its schedules can find them. */
    private boolean findTraces(String peer, long id) {
        PeerRecord record = state.peers().findActive(peer);
        return record != null
                && (record.getRevokedTokensList().contains(id)
                        || Tokens.all(state.transaction(), peer).stream()
                                .anyMatch(token -> state.tokens()
                                        .ancestors(peer, token.hash())
                                        .contains(id))
                        || webhookOwners(peer)
                                .anyMatch(owner -> state.webhooks().hasTraceOf(owner, peer, id))
                        || new ScheduleRevocation(state).ofToken(peer, id));
    }

    /** Revokes these tokens as a routine, and ends their sessions. */
    void end(String peer, List<TokenView> tokens) {
        remove(
                peer,
                tokens.stream()
                        .map(token -> token.hash().substring(0, ID_BYTES))
                        .toList());
        tokens.forEach(token -> state.peers().tokenRevoked(peer, Tokens.id(token.hash())));
    }

    private void remove(String peer, List<ByteString> ids) {
        state.tokens().removeIf(peer, token -> ids.stream().anyMatch(token.hash()::startsWith));
        ids.forEach(id -> state.report(new Effect.AccessEnded(peer, id, 0, Rejection.BAD_TOKEN)));
    }

    /** Spares the caller's own token. A peer without a key can replace a leaked first token only with one of its descendants. */
    private List<ByteString> descendants(Caller caller, long leaked) {
        return Tokens.all(state.transaction(), caller.getPeer()).stream()
                .map(TokenView::hash)
                .filter(hash -> !hash.equals(caller.getToken())
                        && state.tokens().ancestors(caller.getPeer(), hash).contains(leaked))
                .map(hash -> hash.substring(0, ID_BYTES))
                .toList();
    }

    private Stream<String> webhookOwners(String peer) {
        String issuer = Objects.requireNonNull(state.peers().find(peer)).getBackEndOf();
        return issuer.isEmpty() ? Stream.of(peer) : Stream.of(peer, WebhookView.owner(peer, issuer));
    }
}
