package io.peerlink.client.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.client.Encryption;
import io.peerlink.client.encryption.SeenMessages.Sight;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.identity.KnownPeers;
import io.peerlink.client.identity.KnownPeers.Standing;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Sealed;
import io.peerlink.protocol.v1.SealedContent;
import io.peerlink.protocol.v1.SealedHeader;
import io.peerlink.protocol.v1.SealedMessage;
import io.peerlink.protocol.v1.WrappedKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decrypts and verifies one peer's sealed messages, or reports why it cannot. Thread-safe. */
final class SealedOpener implements Opener {
    private static final Logger LOGGER = LoggerFactory.getLogger(SealedOpener.class);

    private final Identity identity;
    private final String name;
    private final EncryptionKey own;
    private final KnownPeers peers;
    private final SeenMessages seen;
    private final Supplier<String> cluster;

    SealedOpener(Identity identity, EncryptionKey own, KnownPeers peers, SeenMessages seen, Supplier<String> cluster) {
        this.identity = identity;
        this.name = identity.name();
        this.own = own;
        this.peers = peers;
        this.seen = seen;
        this.cluster = cluster;
    }

    @Override
    public Opened open(Messages run, int offset, Source source) {
        if (!run.getContentType().equals(SEALED)) {
            return Opener.unopened(run, offset, Encryption.NONE);
        }
        try {
            return openSealed(run, offset, source);
        } catch (InvalidProtocolBufferException e) {
            return Opener.unopened(run, offset, Encryption.UNREADABLE);
        } catch (RuntimeException e) {
            // An unusable file or a bug. Report the message as not opened, so that it does not block later messages.
            LOGGER.warn("cannot verify a sealed message from {}", run.getSender(), e);
            return Opener.unopened(run, offset, Encryption.NOT_OPENED);
        }
    }

    private Opened openSealed(Messages run, int offset, Source source) throws InvalidProtocolBufferException {
        SealedMessage message = SealedMessage.parseFrom(run.getBodies(offset));
        Sealed sealed = Sealed.parseFrom(message.getSealed());
        SealedHeader header = SealedHeader.parseFrom(sealed.getHeader());
        if (header.getVersion() != Sealer.VERSION) {
            return Opener.unopened(run, offset, Encryption.UNREADABLE);
        }
        byte[] senderKey = header.getSenderKey().toByteArray();
        boolean signed = Identity.verify(
                senderKey,
                Sealer.signed(message.getSealed().toByteArray()),
                message.getSignature().toByteArray());
        if (!signed || !matchesEnvelope(header, run, source)) {
            return Opener.unopened(run, offset, Encryption.FORGED);
        }
        if (!isWellFormed(header)) {
            return Opener.unopened(run, offset, Encryption.UNREADABLE);
        }
        Standing standing = peers.standing(header.getSender(), senderKey);
        if (standing == Standing.NEW && impersonatesSelf(header.getSender(), senderKey)) {
            return Opener.unopened(run, offset, Encryption.KEY_CHANGED);
        }
        if (isRefused(standing, source)) {
            return Opener.unopened(run, offset, Encryption.KEY_CHANGED);
        }
        Optional<ContentKey> key = unwrap(sealed);
        if (key.isEmpty()) {
            return Opener.unopened(run, offset, Encryption.NO_KEY);
        }
        Optional<ByteString> content = decrypt(sealed, key.get());
        if (content.isEmpty()) {
            return Opener.unopened(run, offset, Encryption.FORGED);
        }
        SealedContent plain = SealedContent.parseFrom(content.get());
        ContentMetadata metadata = new ContentMetadata(plain.getHeadersList(), plain.getInReplyTo());
        if (!Sealer.isContentType(plain.getContentType()) || metadata.validate().isPresent()) {
            return Opener.unopened(run, offset, Encryption.UNREADABLE);
        }
        // Another thread or process may have pinned a different key for this sender in the meantime.
        standing = peers.rememberIfNew(header.getSender(), senderKey);
        if (isRefused(standing, source)) {
            return Opener.unopened(run, offset, Encryption.KEY_CHANGED);
        }
        Sight sight = seen.see(header, run.getFirstSequence() + offset, source);
        if (sight == Sight.ELSEWHERE) {
            return Opener.unopened(run, offset, Encryption.REPLAYED);
        }
        Encryption how = standing == Standing.FORMER ? Encryption.FORMER_KEY : Encryption.VERIFIED;
        boolean again = source == Source.DELIVERY && sight == Sight.AGAIN;
        return new Opened(how, plain.getContentType(), plain.getBody(), again, metadata);
    }

    /** Returns true if a message claims to be from this peer but uses another key. Trust on first use applies only to other peers. */
    private boolean impersonatesSelf(String sender, byte[] key) {
        return sender.equals(name) && !Arrays.equals(key, identity.publicKey());
    }

    /** Returns true if the sender's key is unacceptable. A former key is valid only in history, because it may have been stolen since. */
    private static boolean isRefused(Standing standing, Source source) {
        return standing == Standing.OTHER || (standing == Standing.FORMER && source == Source.DELIVERY);
    }

    /** Returns true if the header fields have valid sizes, which bounds the message's line in the list of seen messages. */
    private static boolean isWellFormed(SealedHeader header) {
        return Identity.isToldName(header.getSender())
                && header.getSenderKey().size() == Identity.PUBLIC_KEY_BYTES
                && header.getSession().size() == Sealer.SESSION_BYTES
                && header.getSequence() != 0;
    }

    /**
     * Returns true if the signed header matches the actual cluster, conversation, sender and recipient. This peer's own messages are
     * accepted only from history.
     */
    private boolean matchesEnvelope(SealedHeader header, Messages run, Source source) {
        boolean forMe = header.getRecipient().equals(name)
                || (source == Source.HISTORY && header.getSender().equals(name));
        return forMe
                && header.getClusterId().equals(cluster.get())
                && header.getSender().equals(run.getSender())
                && header.getConversation().equals(run.getConversation())
                && header.getConversation().equals(Sealer.conversation(header.getSender(), header.getRecipient()));
    }

    private Optional<ContentKey> unwrap(Sealed sealed) {
        byte[] info = Sealer.info(sealed.getHeader().toByteArray(), name);
        for (WrappedKey wrapped : sealed.getKeysList()) {
            if (wrapped.getReader().equals(name)) {
                try {
                    return Optional.of(
                            ContentKey.of(own.decrypt(wrapped.getWrapped().toByteArray(), info)));
                } catch (GeneralSecurityException e) {
                    LOGGER.debug("a sealed message was encrypted for another key of {}", name, e);
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<ByteString> decrypt(Sealed sealed, ContentKey key) {
        try {
            byte[] associated = Sealer.associated(sealed.getHeader().toByteArray());
            return Optional.of(
                    ByteString.copyFrom(key.decrypt(sealed.getContent().toByteArray(), associated)));
        } catch (GeneralSecurityException e) {
            LOGGER.debug("unwrapped the key of a sealed message but cannot decrypt its content", e);
            return Optional.empty();
        }
    }
}
