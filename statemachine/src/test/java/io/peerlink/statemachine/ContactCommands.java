package io.peerlink.statemachine;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.ContactCommand;
import io.peerlink.state.v1.PushSubscription;

/** Builds the commands about pushes and mail. */
final class ContactCommands {
    private ContactCommands() {}

    static Command subscribe(Caller caller, String endpoint) {
        return of(
                caller,
                ContactCommand.newBuilder()
                        .setSubscribe(PushSubscription.newBuilder().setEndpoint(endpoint)));
    }

    static Command setAddress(Caller caller, String address) {
        return of(caller, ContactCommand.newBuilder().setSetAddress(address));
    }

    static Command setChannel(Caller caller, String channel) {
        return of(
                caller,
                ContactCommand.newBuilder()
                        .setChannel(ContactCommand.Channel.newBuilder()
                                .setName(channel)
                                .setSubscribed(true)));
    }

    static Command mailedLink(String peer, String link, String operator, String address) {
        Command.Builder command = SignInCommands.link(peer, link, 1).toBuilder();
        command.getSignInCommandBuilder()
                .getCreateLinksBuilder()
                .setOperator(operator)
                .setAddress(address);
        return command.build();
    }

    static Command byRouter(String peer, ContactCommand.Builder command) {
        return of(Caller.newBuilder().setPeer(peer).build(), command);
    }

    private static Command of(Caller caller, ContactCommand.Builder command) {
        return Command.newBuilder().setContactCommand(command.setCaller(caller)).build();
    }
}
