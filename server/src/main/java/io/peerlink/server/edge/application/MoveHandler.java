package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.GetNameSecretsRequest;
import io.peerlink.protocol.v1.ImportNameSecretsResponse;
import io.peerlink.protocol.v1.ImportRestrictionsRequest;
import io.peerlink.protocol.v1.ImportRestrictionsResponse;
import io.peerlink.protocol.v1.ListRestrictionsRequest;
import io.peerlink.protocol.v1.ListRestrictionsResponse;
import io.peerlink.protocol.v1.ListUsersRequest;
import io.peerlink.protocol.v1.ListUsersResponse;
import io.peerlink.protocol.v1.NameSecrets;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Serves what a back end needs to move its issuer to another cluster without lifting a restriction. Every method throws, or fails with, {@link
 * RouterException}. Thread-safe.
 */
public final class MoveHandler {
    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;

    public MoveHandler(ServerConfig config, WritePath writes, LinearizableReads reads) {
        this.config = config;
        this.writes = writes;
        this.reads = reads;
    }

    public ListUsersResponse listUsers(Principal caller, StateView view, ListUsersRequest request) {
        SignInView.Page<String> page = view.users()
                .all(
                        issuer(caller, view, request.getIssuer()).name(),
                        PageCursors.decode(request.getAfter()),
                        Pages.size(request.getPageSize()));
        return ListUsersResponse.newBuilder()
                .addAllNames(page.entries())
                .setCursor(PageCursors.encode(page.next()))
                .build();
    }

    public ListRestrictionsResponse listRestrictions(
            Principal caller, StateView view, ListRestrictionsRequest request) {
        String issuer = issuer(caller, view, request.getIssuer()).name();
        String group = Names.require(request.getGroup());
        if (!view.groups().manages(group, caller.peer())) {
            throw new RouterException(ErrorMapper.error(Rejection.NOT_MANAGED));
        }
        int size = Pages.size(request.getPageSize());
        GroupView.Restrictions found = view.groups()
                .restrictions(
                        group, request.getAfterPeer().isEmpty() ? "" : Names.require(request.getAfterPeer()), size);
        ListRestrictionsResponse.Builder response = ListRestrictionsResponse.newBuilder()
                .setSharedAfter(found.sharedAfter())
                .setCursor(
                        found.visibleAfter().size() == size
                                ? found.visibleAfter().lastKey()
                                : "");
        found.visibleAfter()
                .forEach((peer, after) ->
                        response.addMembersBuilder().setPeer(peer).setVisibleAfter(after));
        found.formerReaders().stream()
                .filter(peer -> JwtIssuers.owns(view, issuer, peer))
                .forEach(response::addFormerReaders);
        return response.build();
    }

    public CompletableFuture<ImportRestrictionsResponse> importRestrictions(
            Principal caller, ImportRestrictionsRequest request) {
        Issuer issuer = reads.read(view -> issuer(caller, view, request.getIssuer()));
        ApplicationMapper.requireFewNames(request.getFormerReadersCount());
        List<String> readers = request.getFormerReadersList().stream()
                .map(subject -> reads.read(view -> BackEndHandler.name(view, issuer, subject)))
                .toList();
        writes.admission().admitImport(caller.peer());
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        ApplicationMapper.importRestrictions(caller, issuer, request, readers))
                .thenApply(done -> ImportRestrictionsResponse.getDefaultInstance());
    }

    public NameSecrets getNameSecrets(Principal caller, StateView view, GetNameSecretsRequest request) {
        String issuer = issuer(caller, view, request.getIssuer()).name();
        return NameSecrets.newBuilder()
                .setIssuer(issuer)
                .addAllSecrets(view.users().nameSecrets(issuer))
                .build();
    }

    public CompletableFuture<ImportNameSecretsResponse> importNameSecrets(Principal caller, NameSecrets request) {
        Issuer issuer = reads.read(view -> issuer(caller, view, request.getIssuer()));
        writes.admission().admitImport(caller.peer());
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        ApplicationMapper.importNameSecrets(caller, issuer, request.getSecretsList()))
                .thenApply(done -> ImportNameSecretsResponse.getDefaultInstance());
    }

    private Issuer issuer(Principal caller, StateView view, String name) {
        return IssuerCaller.of(caller).ownIssuer(config, view, name);
    }
}
