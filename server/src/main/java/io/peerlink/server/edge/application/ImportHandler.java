package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetImportMarksRequest;
import io.peerlink.protocol.v1.GetImportMarksResponse;
import io.peerlink.protocol.v1.ImportBlocksRequest;
import io.peerlink.protocol.v1.ImportBlocksResponse;
import io.peerlink.protocol.v1.ImportKey;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
import io.peerlink.protocol.v1.ImportedMessage;
import io.peerlink.protocol.v1.ListUserBlocksRequest;
import io.peerlink.protocol.v1.ListUserBlocksResponse;
import io.peerlink.protocol.v1.PutImportMarksRequest;
import io.peerlink.protocol.v1.PutImportMarksResponse;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.ImportMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Serves a back end's imports, and its reads of what they wrote. It throws, or fails with, {@link RouterException}. Thread-safe. */
public final class ImportHandler {
    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;

    public ImportHandler(ServerConfig config, WritePath writes, LinearizableReads reads) {
        this.config = config;
        this.writes = writes;
        this.reads = reads;
    }

    /** A read barrier must precede the call. The router checks the grant and the senders first, so that a refused text stays out of the log. */
    public CompletableFuture<ImportMessagesResponse> importMessages(Principal caller, ImportMessagesRequest request) {
        Issuer issuer = reads.read(view -> IssuerCaller.of(caller).ownIssuer(config, view, request.getIssuer()));
        writes.admission().admitImport(caller.peer());
        Map<String, User> users = new HashMap<>();
        BiFunction<String, String, User> find = (role, subject) ->
                users.computeIfAbsent(subject, _ -> reads.read(view -> user(view, caller, issuer, role, subject)));
        Function<String, Optional<String>> named =
                subject -> find.apply("the user", subject).nameUnlessErased();
        Function<ImportedMessage, String> sender = message -> {
            User user = find.apply("its sender", message.getSender());
            if (!message.getRetracted() && user.erased()) {
                throw new RouterException(
                        ErrorCode.UNKNOWN_NAME, "its sender was erased", "omit the message, or import it as retracted");
            }
            return user.name();
        };
        return new CommandFuture<>(
                        Outcome.Imported.class,
                        writes.mapper()::error,
                        "repeat the request; IMPORT_MISMATCH then gives the group's last number")
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        writes.mapper().imports().command(caller, issuer, request, sender, named))
                .thenApply(ImportMapper::response);
    }

    /** A read barrier must precede the call. */
    public CompletableFuture<PutImportMarksResponse> putMarks(Principal caller, PutImportMarksRequest request) {
        Issuer issuer = reads.read(view -> IssuerCaller.of(caller).ownIssuer(config, view, request.getIssuer()));
        writes.admission().admitImport(caller.peer());
        Function<ImportKey, String> member = key -> reads.read(view -> member(view, issuer, key));
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        writes.mapper().imports().marks(caller, issuer, request, member))
                .thenApply(done -> PutImportMarksResponse.getDefaultInstance());
    }

    /** A read barrier must precede the call. */
    public CompletableFuture<ImportBlocksResponse> importBlocks(Principal caller, ImportBlocksRequest request) {
        Issuer issuer = reads.read(view -> IssuerCaller.of(caller).ownIssuer(config, view, request.getIssuer()));
        ApplicationMapper.requireFewNames(request.getBlockedCount());
        writes.admission().admitImport(caller.peer());
        Function<String, User> find = subject -> reads.read(view -> user(view, caller, issuer, "the user", subject));
        List<String> blocked = request.getBlockedList().stream()
                .map(find)
                .map(User::nameUnlessErased)
                .flatMap(Optional::stream)
                .toList();
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        writes.mapper()
                                .imports()
                                .blocks(
                                        caller,
                                        issuer,
                                        find.apply(request.getSubject()).name(),
                                        blocked))
                .thenApply(done -> ImportBlocksResponse.getDefaultInstance());
    }

    /** Omits the blocked peers that are not the issuer's users, because they do not concern its back end. */
    public ListUserBlocksResponse listBlocks(Principal caller, StateView view, ListUserBlocksRequest request) {
        Issuer issuer = IssuerCaller.of(caller).ownIssuer(config, view, request.getIssuer());
        String user =
                user(view, caller, issuer, "the user", request.getSubject()).name();
        int size = Pages.size(request.getPageSize());
        List<String> page = view.blockedBy(
                user, request.getAfterPeer().isEmpty() ? "" : Names.require(request.getAfterPeer()), size);
        return ListUserBlocksResponse.newBuilder()
                .addAllPeers(page.stream()
                        .filter(peer ->
                                JwtIssuers.owns(view, issuer.name(), peer) && !BackEndHandler.isErased(view, peer))
                        .toList())
                .setCursor(page.size() == size ? page.get(size - 1) : "")
                .build();
    }

    public GetImportMarksResponse getMarks(Principal caller, StateView view, GetImportMarksRequest request) {
        Issuer issuer = IssuerCaller.of(caller).ownIssuer(config, view, request.getIssuer());
        ApplicationMapper.requireFewNames(request.getKeysCount());
        GetImportMarksResponse.Builder response = GetImportMarksResponse.newBuilder();
        for (ImportKey key : request.getKeysList()) {
            GroupView.ImportMark mark = view.groups()
                    .importMark(
                            issuer.name(), Names.require(key.getName()), member(view, issuer, key), key.getMessage());
            response.addMarksBuilder()
                    .setMarked(!mark.files().isEmpty())
                    .setSameFile(mark.files().contains(request.getFile()))
                    .addAllFields(mark.fields())
                    .setFormerMember(mark.formerMember());
        }
        return response.build();
    }

    private static String member(StateView view, Issuer issuer, ImportKey key) {
        return key.getMember().isEmpty() ? "" : BackEndHandler.name(view, issuer, key.getMember());
    }

    private record User(String name, boolean erased) {
        Optional<String> nameUnlessErased() {
            return erased ? Optional.empty() : Optional.of(name);
        }
    }

    /** A user takes precedence, because its subject can equal the back end's name if the issuer derives all names. */
    private static User user(StateView view, Principal backEnd, Issuer issuer, String role, String subject) {
        String name = BackEndHandler.name(view, issuer, subject);
        if (JwtIssuers.owns(view, issuer.name(), name)) {
            return new User(name, BackEndHandler.isErased(view, name));
        }
        if (subject.equals(backEnd.peer())) {
            return new User(subject, false);
        }
        throw new RouterException(
                ErrorCode.UNKNOWN_NAME,
                role + " \"" + ErrorMapper.printable(subject) + "\" is neither a user of the issuer nor its back end",
                "create the user first");
    }
}
