package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Refused;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.statemachine.Rejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Packs the requests of one frame into commands, in sequence order. Consecutive sends with the same attributes share a request, as do equal
 * rejections. Commands are split by size, so that a frame of large bodies does not become one oversized log entry. Not thread-safe.
 */
public final class CommandWriter {
    private static final int COMMAND_BYTES_MAX = 256 * 1024;
    /** The estimated size of a request without its bodies: names, checksum and tags. */
    private static final int REQUEST_BYTES = 64;

    private static final int NAME_BYTES = 66;

    private final SessionRequests.Builder command;
    private final List<Command> commands = new ArrayList<>(1);
    private int bytes;
    private long sequence;

    /** The last request, while it can still be extended; otherwise null. */
    private Request.@Nullable Builder open;
    /** The attributes that the sends of the open request share; null if that request is not a send. */
    private @Nullable SendMessage common;

    private @Nullable Rejection refusal;

    /** @param header the fields that all commands share, without requests */
    CommandWriter(SessionRequests header) {
        this.command = header.toBuilder();
        this.sequence = header.getFirstSequence();
    }

    /** Returns the peer that sent the requests. */
    String peer() {
        return command.getPeer();
    }

    /** Adds a send as the next sequence. {@code template} holds the message's attributes without a body. */
    void send(SendMessage template, ByteString body, int checksum) {
        Request.Builder request = open;
        if (request == null || !template.equals(common)) {
            request = start(Request.newBuilder().setSendMessage(template));
            common = template;
            bytes += template.getMetadata().size() + NAME_BYTES * template.getMentionsCount();
        }
        request.getSendMessageBuilder().addBodies(body);
        count(request, body.size(), checksum);
    }

    /** Adds a rejection as the next sequence. */
    void refuse(Rejection rejection, int checksum) {
        Request.Builder request = open;
        if (request == null || refusal != rejection) {
            request = start(refusal(rejection));
            refusal = rejection;
        }
        count(request, 0, checksum);
    }

    static Request.Builder refusal(Rejection rejection) {
        return Request.newBuilder().setRefused(Refused.newBuilder().setRejection(rejection.number()));
    }

    /** Adds a request that cannot be merged with others as the next sequence. */
    void other(Request.Builder request, int checksum) {
        count(start(request), request.getSendMessage().getSerializedSize(), checksum);
        end();
    }

    private Request.Builder start(Request.Builder request) {
        end();
        if (bytes >= COMMAND_BYTES_MAX) {
            endCommand();
        }
        open = request;
        bytes += REQUEST_BYTES;
        return request;
    }

    private void count(Request.Builder request, int bodyBytes, int checksum) {
        request.addChecksums(checksum);
        bytes += bodyBytes;
        sequence++;
        if (bytes >= COMMAND_BYTES_MAX) {
            end();
        }
    }

    private void end() {
        Request.Builder request = open;
        if (request != null) {
            command.addRequests(request);
            open = null;
            common = null;
            refusal = null;
        }
    }

    private void endCommand() {
        commands.add(Command.newBuilder().setSessionRequests(command).build());
        command.clearRequests().setFirstSequence(sequence);
        bytes = 0;
    }

    /** Returns the commands in sequence order. */
    List<Command> finish() {
        end();
        if (command.getRequestsCount() > 0) {
            endCommand();
        }
        return commands;
    }

    /** Returns the number of sequences that a command covers. */
    public static int sequences(SessionRequests command) {
        int sequences = 0;
        for (Request request : command.getRequestsList()) {
            sequences += request.getChecksumsCount();
        }
        return sequences;
    }
}
