package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.ContactCommand;
import io.peerlink.protocol.v1.UpdateNotificationSettingsRequest;
import io.peerlink.server.edge.auth.LinkSecret;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.state.v1.PushSubscription;
import io.peerlink.statemachine.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Builds and submits the commands about pushes and mail. A future fails with {@link RouterException}, on a thread that must not block. */
public final class ContactChanges {
    private final CommandBatcher batcher;

    public ContactChanges(CommandBatcher batcher) {
        this.batcher = batcher;
    }

    public CompletableFuture<?> subscribe(Principal caller, PushSubscription subscription) {
        return byUser(caller, ContactCommand.newBuilder().setSubscribe(subscription));
    }

    public CompletableFuture<?> update(Principal caller, UpdateNotificationSettingsRequest request) {
        ContactCommand.Settings.Builder settings = ContactCommand.Settings.newBuilder();
        if (request.hasMail()) {
            settings.setMail(request.getMail());
        }
        if (request.hasHideExcerpts()) {
            settings.setHideExcerpts(request.getHideExcerpts());
        }
        if (request.hasQuietHours()) {
            settings.getQuietBuilder()
                    .setZone(request.getQuietHours().getZone())
                    .setStartMinute(request.getQuietHours().getStartMinute())
                    .setEndMinute(request.getQuietHours().getEndMinute());
        }
        return byUser(caller, ContactCommand.newBuilder().setSettings(settings));
    }

    public CompletableFuture<?> setChannel(Principal caller, String channel, boolean subscribed) {
        return byUser(
                caller,
                ContactCommand.newBuilder()
                        .setChannel(ContactCommand.Channel.newBuilder()
                                .setName(channel)
                                .setSubscribed(subscribed)));
    }

    public CompletableFuture<?> setAddress(Principal caller, String address) {
        return byUser(caller, ContactCommand.newBuilder().setSetAddress(address));
    }

    public CompletableFuture<?> offerKeys(NotificationKeysRecord keys) {
        return byRouter("", ContactCommand.newBuilder().setOfferKeys(keys));
    }

    /** @param sent whether a mail was sent */
    public CompletableFuture<?> progress(String peer, boolean byMail, NotifiedRecord position, boolean sent) {
        return byRouter(
                peer,
                ContactCommand.newBuilder()
                        .setProgress(ContactCommand.Progress.newBuilder()
                                .setByMail(byMail)
                                .setPosition(position)
                                .setSent(sent)));
    }

    public CompletableFuture<?> dropEndpoint(String peer, String endpoint) {
        return byRouter(peer, ContactCommand.newBuilder().setDropEndpoint(endpoint));
    }

    public CompletableFuture<?> stopMail(String peer, String address) {
        return byRouter(peer, ContactCommand.newBuilder().setStopMail(address));
    }

    public CompletableFuture<?> invited(String peer, String address) {
        return byRouter(peer, ContactCommand.newBuilder().setInvited(address));
    }

    /**
     * Stores a link that will be mailed. Returns false if its user cannot sign in.
     *
     * @param operator empty if the user asked for the link
     */
    public CompletableFuture<Boolean> createLink(
            String issuer, String operator, LinkSecret link, String address, long ttlMs) {
        Command.Builder command = SignInMapper.createLinks(issuer, operator, List.of(link), 1, ttlMs).toBuilder();
        command.getSignInCommandBuilder().getCreateLinksBuilder().setAddress(address);
        return submit(Outcome.LinksCreated.class, CommandBatcher.ROUTER, command)
                .thenApply(created -> !created.links().isEmpty());
    }

    /** Extends the caller's sign-in. */
    public CompletableFuture<?> renew(Principal caller, Duration lifetime) {
        Command.Builder command = Command.newBuilder();
        command.getSignInCommandBuilder()
                .getRenewBuilder()
                .setCaller(FrameMapper.caller(caller))
                .setTtlMs(lifetime.toMillis());
        return submit(Outcome.Done.class, caller.peer(), command);
    }

    private CompletableFuture<?> byUser(Principal caller, ContactCommand.Builder command) {
        command.setCaller(FrameMapper.caller(caller));
        return submit(Outcome.Done.class, caller.peer(), Command.newBuilder().setContactCommand(command));
    }

    private CompletableFuture<?> byRouter(String peer, ContactCommand.Builder command) {
        command.getCallerBuilder().setPeer(peer);
        return submit(
                Outcome.Done.class, CommandBatcher.ROUTER, Command.newBuilder().setContactCommand(command));
    }

    private <T extends Outcome> CompletableFuture<T> submit(Class<T> expected, String source, Command.Builder command) {
        return new CommandFuture<>(expected, ErrorMapper::error, "the request is safe to repeat")
                .submit(batcher, source, command.build());
    }
}
