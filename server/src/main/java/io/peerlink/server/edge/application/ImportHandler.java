package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetImportMarksRequest;
import io.peerlink.protocol.v1.GetImportMarksResponse;
import io.peerlink.protocol.v1.ImportKey;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
import io.peerlink.protocol.v1.ImportedMessage;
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
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Serves a back end's imports. It throws, or fails with, {@link RouterException}. Thread-safe. */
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
        Map<String, String> names = new HashMap<>();
        Set<String> active = new HashSet<>();
        Function<ImportedMessage, String> sender = message -> {
            String name = names.computeIfAbsent(
                    message.getSender(), subject -> reads.read(view -> name(view, caller, issuer, subject)));
            if (!message.getRetracted()
                    && active.add(name)
                    && reads.read(view -> BackEndHandler.isErased(view, name))) {
                throw new RouterException(
                        ErrorCode.UNKNOWN_NAME, "its sender was erased", "omit the message, or import it as retracted");
            }
            return name;
        };
        return new CommandFuture<>(
                        Outcome.Imported.class,
                        writes.mapper()::error,
                        "repeat the request; IMPORT_MISMATCH then gives the group's last number")
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        writes.mapper().imports().command(caller, issuer, request, sender))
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

    /** A user takes precedence, because its subject can equal the back end's name if the issuer derives all names. */
    private static String name(StateView view, Principal backEnd, Issuer issuer, String subject) {
        String name = BackEndHandler.name(view, issuer, subject);
        if (JwtIssuers.owns(view, issuer.name(), name)) {
            return name;
        }
        if (subject.equals(backEnd.peer())) {
            return subject;
        }
        throw new RouterException(
                ErrorCode.UNKNOWN_NAME,
                "its sender \"" + ErrorMapper.printable(subject)
                        + "\" is neither a user of the issuer nor its back end",
                "create the user first");
    }
}
