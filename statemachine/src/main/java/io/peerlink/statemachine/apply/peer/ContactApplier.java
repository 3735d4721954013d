package io.peerlink.statemachine.apply.peer;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.ContactCommand;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.PushSubscription;
import io.peerlink.state.v1.TokenRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.Tokens;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Changes how a user is notified by push and mail, and records what the leader has sent. An instance applies one command. */
public final class ContactApplier {
    private static final int CHANNELS_PER_USER_MAX = 100;
    private static final int SUBSCRIBERS_PER_CHANNEL_MAX = 1_000;

    private final EntryState state;
    private final ContactCommand command;
    private final String peer;

    public ContactApplier(EntryState state, ContactCommand command) {
        this.state = state;
        this.command = command;
        this.peer = command.getCaller().getPeer();
    }

    public Outcome apply() {
        if (!state.entry().reached(Formats.VERSION_0_9)) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        return switch (command.getKindCase()) {
            case SUBSCRIBE -> bySignIn(() -> subscribe(command.getSubscribe()));
            case SETTINGS -> bySignIn(() -> change(command.getSettings()));
            case CHANNEL -> bySignIn(() -> change(command.getChannel()));
            case SET_ADDRESS -> bySignIn(() -> setAddress(command.getSetAddress()));
            case OFFER_KEYS -> done(() -> Contacts.offerKeys(state.transaction(), command.getOfferKeys()));
            case PROGRESS -> done(() -> record(command.getProgress()));
            case DROP_ENDPOINT -> done(() -> drop(command.getDropEndpoint()));
            case STOP_MAIL -> done(() -> stopMail(command.getStopMail()));
            case INVITED -> done(() -> invited(command.getInvited()));
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    private static Outcome done(Runnable change) {
        change.run();
        return new Outcome.Done();
    }

    /** A program's token must not redirect its user's messages or sign-in links. */
    private Outcome bySignIn(Supplier<@Nullable Rejection> change) {
        Rejection refusal = Callers.refusal(state, command.getCaller());
        if (refusal == null) {
            TokenView token = state.tokens().valid(peer, command.getCaller().getToken());
            refusal = token == null || !token.isSignIn() ? Rejection.NOT_A_SIGN_IN : change.get();
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        state.report(new Effect.ContactChanged(peer));
        return new Outcome.Done();
    }

    private ContactRecord.Builder contact() {
        return Contacts.of(state.transaction(), peer).toBuilder();
    }

    private @Nullable Rejection subscribe(PushSubscription subscription) {
        ByteString hash = command.getCaller().getToken();
        if (subscription.getEndpoint().isEmpty()) {
            state.tokens().update(peer, hash, TokenRecord.Builder::clearPush);
            return null;
        }
        PushSubscription before = subscriptions().get(hash);
        // A browser that has signed in again would get each push twice.
        drop(subscription.getEndpoint());
        long sinceMs = before == null ? state.clockMs() : before.getSinceMs();
        state.tokens()
                .update(
                        peer,
                        hash,
                        token -> token.setPush(subscription.toBuilder().setSinceMs(sinceMs)));
        state.peers().putContact(peer, contact());
        return null;
    }

    private Map<ByteString, PushSubscription> subscriptions() {
        return Tokens.subscriptions(state.transaction(), peer, state.clockMs());
    }

    private void drop(String endpoint) {
        subscriptions().forEach((hash, subscription) -> {
            if (subscription.getEndpoint().equals(endpoint)) {
                state.tokens().update(peer, hash, TokenRecord.Builder::clearPush);
            }
        });
    }

    private @Nullable Rejection change(ContactCommand.Settings settings) {
        ContactRecord.Builder contact = contact();
        if (settings.hasMail() && settings.getMail() == contact.getMailOff()) {
            contact.setMailOff(!settings.getMail()).setMailSinceMs(state.clockMs());
        }
        if (settings.hasHideExcerpts()) {
            contact.setHideExcerpts(settings.getHideExcerpts());
        }
        if (!settings.getQuiet().getZone().isEmpty()) {
            contact.setQuiet(settings.getQuiet());
        } else if (settings.hasQuiet()) {
            contact.clearQuiet();
        }
        state.peers().putContact(peer, contact);
        return null;
    }

    private @Nullable Rejection change(ContactCommand.Channel channel) {
        String name = channel.getName();
        if (!channel.getSubscribed()) {
            Contacts.unsubscribe(state.transaction(), peer, name);
            return null;
        }
        if (!Groups.isChannel(state.transaction(), name) || state.groups().member(name, peer) == null) {
            return Rejection.UNKNOWN_CONVERSATION;
        }
        if (contact().getChannelsList().stream().anyMatch(each -> each.getName().equals(name))) {
            return null;
        }
        if (contact().getChannelsCount() >= CHANNELS_PER_USER_MAX
                || Contacts.subscribers(state.transaction(), name).size() >= SUBSCRIBERS_PER_CHANNEL_MAX) {
            return Rejection.TOO_MANY_SUBSCRIBERS;
        }
        Contacts.subscribe(state, peer, name);
        return null;
    }

    private @Nullable Rejection setAddress(String address) {
        if (address.isEmpty()) {
            Contacts.retireAddress(state, peer);
            return null;
        }
        if (contact().getAddress().equals(address)) {
            return null;
        }
        if (!Contacts.assign(state, peer, address, true)) {
            return Rejection.ADDRESS_TAKEN;
        }
        ByteString token = command.getCaller().getToken();
        state.peers()
                .putContact(
                        peer,
                        contact()
                                .addAddressSetBy(Tokens.id(token))
                                .addAllAddressSetBy(state.tokens().ancestors(peer, token)));
        return null;
    }

    private void record(ContactCommand.Progress progress) {
        if (!Peers.findOrEmpty(state.transaction(), peer).getHasContact()) {
            return;
        }
        ContactRecord.Builder contact = contact();
        if (progress.getByMail()) {
            contact.setMailed(progress.getPosition())
                    .setMailedAtMs(progress.getSent() ? state.clockMs() : contact.getMailedAtMs());
        } else {
            contact.setPushed(progress.getPosition());
        }
        state.peers().putContact(peer, contact);
    }

    private void stopMail(String address) {
        if (!address.isEmpty() && contact().getAddress().equals(address)) {
            state.peers().putContact(peer, contact().setMailOff(true));
        }
    }

    /** The link may have been used or revoked while the relay took the mail. */
    private void invited(String address) {
        boolean hasLink = state.signInLinks().of(peer).stream()
                .anyMatch(link -> link.record().getAddress().equals(address));
        if (hasLink && contact().getAddress().isEmpty()) {
            Contacts.assign(state, peer, address, false);
        }
    }
}
