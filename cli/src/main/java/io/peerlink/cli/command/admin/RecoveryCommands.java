package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import io.peerlink.cli.output.TokenTables;
import io.peerlink.client.Page;
import io.peerlink.client.admin.Recovery;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code peerlink admin} that follow a leaked token, an erasure or a restore. */
abstract class RecoveryCommands {
    abstract CommonOptions options();

    @Command(header = "List a peer's valid API tokens.")
    void tokens(@Parameters(paramLabel = "PEER") String peer) {
        options().printer().print(TokenTables.tokens(recovery().tokens(peer)));
    }

    @Command(name = "revoke-token", header = "Revoke a peer's token, pause its webhooks and fail its schedules.")
    void revokeToken(@Parameters(paramLabel = "PEER") String peer, @Parameters(paramLabel = "ID") String id) {
        recovery().revokeToken(peer, id);
        options().printer().note("Revoked");
    }

    @Command(header = "List the pending schedules of one peer or of all, without their content.")
    void schedules(@Parameters(paramLabel = "PEER", arity = "0..1", defaultValue = "") String peer) {
        printAll(
                cursor -> recovery().schedules(peer, cursor),
                List.of("sender", "schedule", "conversation", "created_at", "due_at"),
                each -> List.of(
                        each.sender(), Long.toString(each.id()), each.conversation(), each.createdAt(), each.dueAt()));
    }

    @Command(name = "cancel-schedule", header = "Cancel a peer's schedule. Exits with 4 if it was already sent.")
    void cancelSchedule(@Parameters(paramLabel = "PEER") String peer, @Parameters(paramLabel = "SCHEDULE") long id) {
        recovery().cancelSchedule(peer, id).ifPresent(sent -> {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "ALREADY_SENT",
                    "the message was already sent as " + sent,
                    "ask its sender to retract it");
        });
        options().printer().note("Cancelled");
    }

    @Command(header = "List the webhooks of all peers and issuers.")
    void webhooks() {
        printAll(
                recovery()::webhooks,
                List.of("owner", "paused", "backlog", "url"),
                each -> List.of(each.owner(), each.paused(), each.backlog(), each.url()));
    }

    @Command(name = "remove-webhook", header = "Remove the webhook of a peer or an issuer.")
    void removeWebhook(@Parameters(paramLabel = "OWNER", description = "as admin webhooks shows it") String owner) {
        recovery().removeWebhook(owner);
        options().printer().note("Removed");
    }

    @Command(
            header = "Appoint an owner of a group or queue.",
            description = "The peer must be a member, unless the group has no owner.")
    void owner(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer) {
        recovery().appointOwner(group, peer);
        options().printer().note("Appointed");
    }

    @Command(header = "Show whether a restore has put schedules and webhooks on hold.")
    void hold() {
        options()
                .printer()
                .print(new Table(List.of("held"), List.of(List.of(recovery().isOnHold()))));
    }

    @Command(header = "Release the schedules and webhooks after a restore with --hold.")
    void release() {
        recovery().releaseHold();
        options().printer().note("Released");
    }

    private <T> void printAll(Function<String, Page<T>> pages, List<String> columns, Function<T, List<Object>> row) {
        String cursor = "";
        do {
            Page<T> page = pages.apply(cursor);
            options()
                    .printer()
                    .print(new Table(columns, page.items().stream().map(row).toList()));
            cursor = page.cursor();
        } while (!cursor.isEmpty() && !System.out.checkError());
    }

    private Recovery recovery() {
        return options().operators().admin().recovery();
    }
}
