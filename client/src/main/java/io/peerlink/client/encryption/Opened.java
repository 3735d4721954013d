package io.peerlink.client.encryption;

import com.google.protobuf.ByteString;
import io.peerlink.client.Encryption;
import io.peerlink.text.BodyCharset;

/**
 * A message's content after decryption was attempted.
 *
 * @param encryption whether the message was sealed, or why it cannot be decrypted
 * @param contentType the sender's content type; empty for UTF-8 text
 * @param body the plaintext, or the raw bytes if the message cannot be decrypted
 * @param again whether this sealed message was already delivered and decrypted at the same sequence
 */
public record Opened(
        Encryption encryption, String contentType, ByteString body, boolean again, ContentMetadata metadata) {
    /** Decodes the body in its declared charset, or else as UTF-8. Returns an empty string if it was not decrypted. */
    public String text() {
        return encryption.isReadable() ? BodyCharset.decode(contentType, body.toByteArray()) : "";
    }
}
