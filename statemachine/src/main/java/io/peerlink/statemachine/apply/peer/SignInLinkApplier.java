package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.SignInLinkRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.SignInLinks;
import io.peerlink.statemachine.state.Tokens;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Creates and revokes sign-in links. */
final class SignInLinkApplier {
    /** Each kind of link counts separately. Otherwise an anonymous caller who asks for links by mail could displace an operator's. */
    private static final int LINKS_PER_USER = 10;

    private static final int OPEN_LINKS_MAX = 100;

    private enum Kind {
        OPERATOR,
        DEVICE,
        REQUESTED
    }

    private final EntryState state;
    private final SignInLinks links;

    SignInLinkApplier(EntryState state) {
        this.state = state;
        this.links = state.signInLinks();
    }

    Outcome create(SignInCommand.CreateLinks command) {
        SignInLinkRecord record = SignInLinkRecord.newBuilder()
                .setIssuer(command.getIssuer())
                .setOperator(command.getOperator())
                .setAddress(command.getAddress())
                .setUsesLeft(command.getUses())
                .setCreatedAtMs(state.clockMs())
                .setExpiresAtMs(state.clockMs() + command.getTtlMs())
                .build();
        List<SignInView.Link> created = new ArrayList<>();
        for (SignInCommand.Link link : command.getLinksList()) {
            String peer = link.getPeer();
            if (peer.isEmpty()) {
                links.expire(peer);
                if (links.of(peer).size() >= OPEN_LINKS_MAX) {
                    return new Outcome.Refused(Rejection.TOO_MANY_LINKS);
                }
            } else if (SignInApplier.refusal(state, peer, command.getIssuer()) != null || !mayMail(command, peer)) {
                continue;
            }
            created.add(add(new SignInLinks.Stored(peer, link.getHash(), record)));
        }
        return new Outcome.LinksCreated(created);
    }

    /** The user's address may have changed since the router looked it up. */
    private boolean mayMail(SignInCommand.CreateLinks command, String peer) {
        if (command.getAddress().isEmpty()) {
            return true;
        }
        ContactRecord contact = Contacts.of(state.transaction(), peer);
        return command.getOperator().isEmpty()
                ? Contacts.accepts(state.transaction(), peer, command.getAddress())
                : contact.getAddress().isEmpty() && !contact.getAddressRetired();
    }

    Outcome linkDevice(SignInCommand.LinkDevice command) {
        Caller caller = command.getCaller();
        Rejection refusal = Callers.refusal(state, caller);
        TokenView creator = state.tokens().valid(caller.getPeer(), caller.getToken());
        if (refusal != null || creator == null || !creator.isSignIn()) {
            return new Outcome.Refused(refusal == null ? Rejection.NOT_A_SIGN_IN : refusal);
        }
        SignInLinkRecord record = SignInLinkRecord.newBuilder()
                .setIssuer(creator.issuer())
                .setCreator(creator.hash())
                .setUsesLeft(1)
                .setCreatedAtMs(state.clockMs())
                .setExpiresAtMs(Math.min(state.clockMs() + command.getTtlMs(), creator.expiresAtMs()))
                .build();
        return new Outcome.LinksCreated(
                List.of(add(new SignInLinks.Stored(caller.getPeer(), command.getHash(), record))));
    }

    private SignInView.Link add(SignInLinks.Stored link) {
        if (!link.peer().isEmpty()) {
            links.of(link.peer()).stream()
                    .filter(other -> kind(other) == kind(link))
                    .sorted(Comparator.comparingLong(other -> -other.record().getCreatedAtMs()))
                    .skip(LINKS_PER_USER - 1)
                    .forEach(links::remove);
        }
        links.add(link);
        return link.view();
    }

    private static Kind kind(SignInLinks.Stored link) {
        SignInLinkRecord record = link.record();
        if (!record.getCreator().isEmpty()) {
            return Kind.DEVICE;
        }
        return record.getOperator().isEmpty() && !record.getAddress().isEmpty() ? Kind.REQUESTED : Kind.OPERATOR;
    }

    Outcome revoke(SignInCommand.RevokeLinks command) {
        int revoked = 0;
        for (SignInCommand.Link id : command.getLinksList()) {
            String peer = id.getPeer();
            Predicate<SignInLinks.Stored> isNamed = link -> Tokens.id(link.hash()) == Tokens.id(id.getHash());
            if (links.of(peer).stream()
                    .filter(isNamed)
                    .anyMatch(link -> !link.record().getAddress().isEmpty())) {
                Contacts.dropUnproved(state.transaction(), peer);
            }
            revoked += links.removeIf(peer, isNamed);
        }
        return new Outcome.SignInsEnded(revoked);
    }
}
