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
public final class Envelopes {
    public static final String SESSION_METHOD = "peerlink.v1.Router/Session";

    private Envelopes() {}

    /** Starts an {@link Open} with what sessions and calls have in common. */
    public static Open.Builder open(
            ServerConfig config,
            String method,
            Message request,
            @Nullable SocketAddress remote,
            ByteString channelBinding) {
        Open.Builder open = Open.newBuilder()
                .setClusterId(config.clusterId())
                .setRouterId(config.routerId())
                .setMethod(method)
                .setRequest(request.toByteString())
                .setChannelBinding(channelBinding);
        if (remote instanceof InetSocketAddress socket && socket.getAddress() != null) {
            open.setClientIp(ByteString.copyFrom(socket.getAddress().getAddress()))
                    .setClientPort(socket.getPort());
        }
        return open;
    }

    static byte[] call(ServerConfig config, String method, Message request, CallContext caller) {
        return of(open(config, method, request, caller.remote(), caller.channelBinding())
                .setProxied(caller.proxied())
                .setSessionToken(caller.sessionToken())
                .setBearerToken(caller.bearerToken())
                .setOperatorProof(caller.operatorProof())
                .setLocalOperator(caller.localOperator()));
    }

    public static byte[] of(Open.Builder open) {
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

    public static Envelope parse(byte[] message) {
        return parse(Envelope.parser(), UnsafeByteOperations.unsafeWrap(message));
    }

    /** Throws {@code INTERNAL} for a malformed message, because routers relay only what they have parsed. */
    public static <T> T parse(Parser<T> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new RouterException(ErrorCode.INTERNAL, "another router relayed a malformed message", "");
        }
    }

    static RouterException failure(Envelope envelope) {
        return new RouterException(parse(Error.parser(), envelope.getError()));
    }

    public static @Nullable SocketAddress clientAddress(Open open) {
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
