package io.peerlink.statemachine.apply.peer;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.CreateToken;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.log.v1.RevokeToken;
import io.peerlink.log.v1.TokenGrant;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tokens;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates and revokes API tokens. Creating one also deletes the peer's expired tokens. */
public final class TokenApplier {
    private static final long TTL_MS_MAX = Long.MAX_VALUE / 4;
    private static final int ID_BYTES = 8;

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
        return new Outcome.TokenCreated(
                state.tokens().add(peer, grant, expiresAtMs, lineage(command.getCaller(), live)));
    }

    /** Returns the caller's token and its ancestors. Only a live token can be revoked, so years of rotation do not lengthen the list. */
    private List<Long> lineage(Caller caller, List<TokenView> live) {
        if (!state.entry().reached(Formats.VERSION_0_5)) {
            return List.of();
        }
        List<Long> ancestors = state.tokens().ancestors(caller.getPeer(), caller.getToken());
        return live.stream()
                .filter(token -> token.hash().equals(caller.getToken()) || ancestors.contains(Tokens.id(token.hash())))
                .map(token -> Tokens.id(token.hash()))
                .toList();
    }

    /** Returns the credential whose scopes and expiry bound a new token; null for a key. */
    private @Nullable TokenView parent(Caller caller) {
        if (caller.hasJwt()) {
            JwtGrant jwt = caller.getJwt();
            return new TokenView(ByteString.EMPTY, jwt.getScopes(), "", 0, jwt.getExpiresAtMs());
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
        if (command.getId().size() != ID_BYTES
                || Tokens.all(state.transaction(), peer).stream()
                        .noneMatch(token -> token.hash().startsWith(command.getId()))) {
            return new Outcome.Refused(Rejection.UNKNOWN_TOKEN);
        }
        remove(peer, List.of(command.getId()));
        if ((byOperator || command.getCompromised()) && state.entry().reached(Formats.VERSION_0_4)) {
            long leaked = Tokens.id(command.getId());
            remove(peer, descendants(command.getCaller(), leaked));
            endAuthority(peer, leaked);
        }
        return new Outcome.AccessChanged(state.clockMs());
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

    private void endAuthority(String peer, long token) {
        String issuer = Objects.requireNonNull(state.peers().find(peer)).getBackEndOf();
        long index = state.entry().position().index();
        state.webhooks().revoke(peer, peer, token, index);
        if (!issuer.isEmpty()) {
            state.webhooks().revoke(WebhookView.owner(peer, issuer), peer, token, index);
        }
        new ScheduleRevocation(state).ofToken(peer, token);
    }
}
