package io.peerlink.client.encryption;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.Header;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A message's headers and the message that it answers, in wire form. A sealed message has them inside its ciphertext.
 *
 * @param inReplyTo a message id; empty if there is none
 */
public record ContentMetadata(List<Header> headers, String inReplyTo) {
    public static final ContentMetadata NONE = new ContentMetadata(List.of(), "");

    private static final int HEADERS_MAX = 32;
    private static final int HEADER_BYTES_MAX = 4_096;
    private static final int ID_LENGTH_MAX = 148;
    private static final Pattern NAME = Pattern.compile("[a-z0-9._-]{1,64}");

    public boolean isEmpty() {
        return headers.isEmpty() && inReplyTo.isEmpty();
    }

    /** Returns an upper bound on the encoded size. */
    public int bytes() {
        int bytes = inReplyTo.isEmpty() ? 0 : inReplyTo.length() + 3;
        for (Header header : headers) {
            bytes += header.getSerializedSize() + 3;
        }
        return bytes;
    }

    /** Returns the headers in the sender's order. */
    public Map<String, String> headerMap() {
        Map<String, String> map = new LinkedHashMap<>();
        headers.forEach(header -> map.putIfAbsent(header.getName(), header.getValue()));
        return Collections.unmodifiableMap(map);
    }

    /** Returns the message that this one replies to. A malformed id counts as none. */
    public Optional<MessageId> replyTarget() {
        try {
            return inReplyTo.isEmpty() ? Optional.empty() : Optional.of(MessageId.parse(inReplyTo));
        } catch (PeerLinkException e) {
            return Optional.empty();
        }
    }

    /** Applies the routers' limits, which they cannot enforce for a sealed message. */
    public Optional<PeerLinkException> validate() {
        if (inReplyTo.length() > ID_LENGTH_MAX) {
            return Optional.of(new PeerLinkException(
                    ErrorCode.BAD_ID, "in_reply_to is not a message id", "An id looks like alice~bob/17.", false));
        }
        long bytes = 0;
        for (Header header : headers) {
            bytes += header.getNameBytes().size() + header.getValueBytes().size();
            if (!NAME.matcher(header.getName()).matches()) {
                return badHeaders("a header name must be 1 to 64 characters from a-z 0-9 . _ -");
            }
            if (header.getValue().chars().anyMatch(Character::isISOControl)) {
                return badHeaders("header " + header.getName() + " contains a control character");
            }
        }
        return headers.size() > HEADERS_MAX || bytes > HEADER_BYTES_MAX
                ? badHeaders(headers.size() + " headers of " + bytes
                        + " bytes are too many (limit 32 headers and 4,096 bytes)")
                : Optional.empty();
    }

    private static Optional<PeerLinkException> badHeaders(String message) {
        return Optional.of(new PeerLinkException(
                ErrorCode.BAD_HEADERS, message, "Correct the headers, or move the data into the body.", false));
    }
}
