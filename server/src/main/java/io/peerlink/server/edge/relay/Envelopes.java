package io.peerlink.server.edge.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.relay.v1.Open;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the messages of {@code relay.proto}. */
final class Envelopes {

    private Envelopes() {}

    static byte[] call(ServerConfig config, String method, Message request, CallContext caller) {
        Open.Builder open = Open.newBuilder()
                .setClusterId(config.clusterId())
                .setRouterId(config.routerId())
                .setMethod(method)
                .setRequest(request.toByteString())
                .setChannelBinding(caller.channelBinding())
                .setProxied(caller.proxied())
                .setSessionToken(caller.sessionToken())
                .setBearerToken(caller.bearerToken())
                .setOperatorProof(caller.operatorProof())
                .setLocalOperator(caller.localOperator());
        if (caller.remote() instanceof InetSocketAddress socket && socket.getAddress() != null) {
            open.setClientIp(ByteString.copyFrom(socket.getAddress().getAddress()))
                    .setClientPort(socket.getPort());
        }
        return Envelope.newBuilder().setOpen(open).build().toByteArray();
    }

    static byte[] data(ByteString data) {
        return Envelope.newBuilder().setData(data).build().toByteArray();
    }

    static byte[] error(Throwable failure) {
        return Envelope.newBuilder()
                .setError(ErrorMapper.error(failure).toByteString())
                .build()
                .toByteArray();
    }

    static Envelope parse(byte[] message) {
        return parse(Envelope.parser(), UnsafeByteOperations.unsafeWrap(message));
    }

    /** Throws {@code INTERNAL} for a malformed message, because routers relay only what they have parsed. */
    static <T> T parse(Parser<T> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new RouterException(ErrorCode.INTERNAL, "another router relayed a malformed message", "");
        }
    }

    static RouterException failure(Envelope envelope) {
        return new RouterException(parse(Error.parser(), envelope.getError()));
    }

    static @Nullable SocketAddress clientAddress(Open open) {
        try {
            return open.getClientIp().isEmpty()
                    ? null
                    : new InetSocketAddress(
                            InetAddress.getByAddress(open.getClientIp().toByteArray()), open.getClientPort());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("invalid client address", e);
        }
    }
}
