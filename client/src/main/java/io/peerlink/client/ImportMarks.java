package io.peerlink.client;

import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetImportMarksRequest;
import io.peerlink.protocol.v1.ImportKey;
import io.peerlink.protocol.v1.PutImportMarksRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The routers' record of what imports have applied. An import reads it to distinguish a new value in its file from a later change on the routers.
 * Obtain an instance from {@link BackEnd#importMarks}. Thread-safe.
 */
public final class ImportMarks {
    private final String issuer;
    private final long file;
    private final Queries queries;

    ImportMarks(String issuer, long file, Queries queries) {
        this.issuer = issuer;
        this.file = file;
        this.queries = queries;
    }

    /**
     * What a line of an import describes.
     *
     * @param name a user's peer name, or a managed group's name
     * @param member with a group, a user's subject or peer name; otherwise empty
     * @param message with a group, the sequence of a message; otherwise 0
     */
    public record Key(String name, String member, long message) {
        private ImportKey wire() {
            return ImportKey.newBuilder()
                    .setName(name)
                    .setMember(member)
                    .setMessage(message)
                    .build();
        }
    }

    /**
     * A line that the file has applied.
     *
     * @param key what the line describes
     * @param fields up to 16 hashes, one for each field. A 0 keeps the stored hash at its position.
     */
    public record Mark(Key key, List<Long> fields) {
        /** Copies the list. */
        public Mark {
            fields = List.copyOf(fields);
        }
    }

    /**
     * The record of one key.
     *
     * @param marked whether any file has marked the key
     * @param sameFile whether this file is among the last 16 that have marked it
     * @param fields the last hash of each field; 0 if no file has set it
     * @param formerMember whether the key's member has left the group, or was removed from it, at least once
     */
    public record Stored(boolean marked, boolean sameFile, List<Long> fields, boolean formerMember) {
        /** Copies the list. */
        public Stored {
            fields = List.copyOf(fields);
        }
    }

    /** Returns the records of up to 1,000 keys, in their order. */
    public CompletableFuture<List<Stored>> get(List<Key> keys) {
        GetImportMarksRequest.Builder request =
                GetImportMarksRequest.newBuilder().setIssuer(issuer).setFile(file);
        keys.forEach(key -> request.addKeys(key.wire()));
        return queries.call(Rpc.GET_IMPORT_MARKS, request.build())
                .thenApply(response -> response.getMarksList().stream()
                        .map(mark -> new Stored(
                                mark.getMarked(), mark.getSameFile(), mark.getFieldsList(), mark.getFormerMember()))
                        .toList());
    }

    /** Records up to 1,000 marks. A key that this file has already marked keeps its record. */
    public CompletableFuture<Void> put(List<Mark> marks) {
        PutImportMarksRequest.Builder request =
                PutImportMarksRequest.newBuilder().setIssuer(issuer).setFile(file);
        marks.forEach(
                mark -> request.addMarksBuilder().setKey(mark.key().wire()).addAllFields(mark.fields()));
        return queries.call(Rpc.PUT_IMPORT_MARKS, request.build()).thenApply(done -> null);
    }
}
