package io.peerlink.client.session;

import com.google.protobuf.ByteString;
import io.peerlink.client.Attachment;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.identity.Fingerprint;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.identity.SignedFields;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.RotateKeyRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** Builds the Hello and Attach frames of a stream, and the signatures for a key rotation. Immutable. */
final class Handshake {
    private static final int PROTOCOL_VERSION = 1;
    private static final String PURPOSE = "peerlink-attach-v1";
    private static final String ROTATION = "peerlink-rotate-v1";
    private static final String PURPOSE_OVER_TLS = "peerlink-attach-v2";

    /**
     * The errors that a retry cannot fix. SESSION_REPLACED is not among them: in response to an Attach, it means that an earlier Attach of
     * this session, on a connection that was since abandoned, won the race. It is final only for an attached session.
     */
    private static final Set<ErrorCode> FINAL = EnumSet.of(
            ErrorCode.PROTOCOL_VIOLATION,
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.BAD_SIGNATURE,
            ErrorCode.WRONG_KEY,
            ErrorCode.NOT_REGISTERED,
            ErrorCode.NAME_TAKEN,
            ErrorCode.REGISTRATION_CLOSED,
            ErrorCode.INVITE_NEEDED,
            ErrorCode.INVITE_INVALID,
            ErrorCode.BAD_KEY,
            ErrorCode.BAD_TOKEN,
            ErrorCode.SUSPENDED,
            ErrorCode.BAD_NAME);

    private final SessionSettings settings;

    Handshake(SessionSettings settings) {
        this.settings = settings;
    }

    /** Returns true if a retry would be rejected with the same code. */
    static boolean isFinal(ErrorCode code) {
        return FINAL.contains(code);
    }

    /** Builds the Hello frame. {@code lostLeader} is the address of the lost leader, or empty. */
    ClientFrame hello(String lostLeader, boolean relayAtOnce) {
        return ClientFrame.newBuilder()
                .setHello(Hello.newBuilder()
                        .setProtocolVersion(PROTOCOL_VERSION)
                        .setName(settings.credential().name())
                        .setAgent(settings.agent())
                        .setLostLeader(lostLeader)
                        .setRelayAtOnce(relayAtOnce))
                .build();
    }

    /** Builds the Attach frame. {@code router} is the certificate that the router presented on this connection. */
    ClientFrame attach(Challenge challenge, Fingerprint router, long resumeIncarnation) {
        Attach.Builder attach = Attach.newBuilder().setResumeIncarnation(resumeIncarnation);
        switch (settings.credential()) {
            case Credential.Key key -> {
                byte[] publicKey = key.identity().publicKey();
                byte[] signed = signedBytes(challenge, key.name(), publicKey, router);
                attach.setPublicKey(ByteString.copyFrom(publicKey))
                        .setSignature(ByteString.copyFrom(key.identity().sign(signed)))
                        .setRegister(settings.register())
                        .setInviteCode(settings.inviteCode());
            }
            case Credential.Token token -> attach.setToken(token.token().secret());
            default -> {}
        }
        return ClientFrame.newBuilder().setAttach(attach).build();
    }

    ClientFrame attachWithJwt(String jwt, long resumeIncarnation) {
        return ClientFrame.newBuilder()
                .setAttach(Attach.newBuilder()
                        .setToken(jwt)
                        .setInviteCode(settings.inviteCode())
                        .setResumeIncarnation(resumeIncarnation))
                .build();
    }

    /** Converts the router's response to the public {@link Attachment}. */
    static Attachment attachment(String peer, String address, String clusterId, Attached reply) {
        return new Attachment(
                peer,
                reply.getIncarnation(),
                reply.getRouterId(),
                address,
                reply.getTerm(),
                clusterId,
                reply.getRegistered(),
                new Attachment.Inbox(reply.getCursor(), reply.getHead()),
                new Attachment.Limits(
                        reply.getBodyBytesMax(),
                        reply.getUnsettledRequestsMax(),
                        Duration.ofMillis(reply.getTtlMsMax())),
                reply.getRouterAddressesList());
    }

    /** Builds a key rotation request, signed with both keys and bound to the session. */
    static RotateKeyRequest rotation(Identity old, Identity next, LiveStream session) {
        byte[] signed = SignedFields.of(
                ROTATION.getBytes(StandardCharsets.US_ASCII),
                session.clusterId().getBytes(StandardCharsets.UTF_8),
                old.name().getBytes(StandardCharsets.US_ASCII),
                session.sessionToken().getBytes(StandardCharsets.US_ASCII),
                old.publicKey(),
                next.publicKey());
        return RotateKeyRequest.newBuilder()
                .setOldPublicKey(ByteString.copyFrom(old.publicKey()))
                .setNewPublicKey(ByteString.copyFrom(next.publicKey()))
                .setOldSignature(ByteString.copyFrom(old.sign(signed)))
                .setNewSignature(ByteString.copyFrom(next.sign(signed)))
                .build();
    }

    private static byte[] signedBytes(Challenge challenge, String name, byte[] publicKey, Fingerprint router) {
        byte[] cluster = challenge.getClusterId().getBytes(StandardCharsets.UTF_8);
        byte[] peer = name.getBytes(StandardCharsets.US_ASCII);
        byte[] nonce = challenge.getNonce().toByteArray();
        return router.equals(Fingerprint.NONE)
                ? SignedFields.of(PURPOSE.getBytes(StandardCharsets.US_ASCII), cluster, peer, nonce, publicKey)
                : SignedFields.of(
                        PURPOSE_OVER_TLS.getBytes(StandardCharsets.US_ASCII),
                        cluster,
                        peer,
                        nonce,
                        publicKey,
                        router.bytes().toByteArray());
    }
}
