package io.peerlink.server.edge.query;

import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.SearchMessagesRequest;
import io.peerlink.search.v1.Cursor;
import io.peerlink.server.edge.protocol.RequestMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.SearchView.Position;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The state of a search between two pages. The client holds it, so any router can continue the search. It is not signed, because it grants
 * nothing.
 *
 * @param epoch the cluster's history, in which the sequences are valid
 * @param omitted whether the search covers only some of the caller's conversations
 */
record SearchCursor(long epoch, boolean omitted, List<Position> positions) {
    static final int CONVERSATIONS_MAX = 1_000;
    static final int LENGTH_MAX = 200_000;

    /** Stands for the caller's own name in the id of a direct conversation. */
    private static final String DIRECT = "~";

    String encode(String caller, SearchMessagesRequest request) {
        Cursor.Builder cursor = Cursor.newBuilder()
                .setFingerprint(fingerprint(caller, request))
                .setEpoch(epoch)
                .setOmitted(omitted);
        for (Position position : positions) {
            cursor.addPositionsBuilder()
                    .setConversation(Conversations.otherSide(position.conversation(), caller)
                            .map(other -> DIRECT + other)
                            .orElse(position.conversation()))
                    .setSequence(position.sequence())
                    .setAtMs(position.atMs());
        }
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cursor.build().toByteArray());
    }

    /** Reads the request's cursor. Throws {@link RouterException} if it is malformed or belongs to another search. */
    static SearchCursor decode(String caller, SearchMessagesRequest request) {
        Cursor cursor;
        try {
            cursor = Cursor.parseFrom(Base64.getUrlDecoder().decode(request.getCursor()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw PageCursors.malformed();
        }
        List<Position> positions = positions(caller, cursor);
        if (cursor.getFingerprint() != fingerprint(caller, request)) {
            throw new RouterException(
                    ErrorCode.BAD_ID,
                    "the cursor belongs to another search",
                    "repeat the query, the conversations and the sender of the first page, or omit the cursor");
        }
        return new SearchCursor(cursor.getEpoch(), cursor.getOmitted(), positions);
    }

    private static List<Position> positions(String caller, Cursor cursor) {
        require(cursor.getPositionsCount() > 0 && cursor.getPositionsCount() <= CONVERSATIONS_MAX);
        List<Position> positions = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Cursor.Position position : cursor.getPositionsList()) {
            String name = position.getConversation();
            String conversation = RequestMapper.conversation(name.startsWith(DIRECT) ? caller + name : name)
                    .orElseThrow(PageCursors::malformed);
            require(position.getSequence() >= 0 && seen.add(conversation));
            positions.add(new Position(conversation, position.getSequence(), position.getAtMs()));
        }
        return positions;
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw PageCursors.malformed();
        }
    }

    private static int fingerprint(String caller, SearchMessagesRequest request) {
        CRC32C checksum = new CRC32C();
        checksum.update(
                request.toBuilder().setCursor(caller).clearPageSize().build().toByteArray());
        return (int) checksum.getValue();
    }
}
