package io.peerlink.client;

import io.peerlink.text.FieldLimits;
import java.util.List;
import java.util.Optional;

/**
 * The part of an outgoing message that places it in a room. The routers read it even in a sealed message.
 *
 * @param thread 0 unless the message is a reply in a thread
 */
record Addressing(long thread, List<String> mentions, boolean needsRecipients) {
    static final Addressing NONE = new Addressing(0, List.of(), false);

    /** Bounds the size. The routers validate the names. */
    Optional<PeerLinkException> validate() {
        boolean fits = mentions.isEmpty()
                || (mentions.size() <= FieldLimits.MENTIONS_MAX
                        && mentions.stream().allMatch(name -> name.length() <= SessionClient.NAME_LENGTH_MAX));
        return fits
                ? Optional.empty()
                : Optional.of(new PeerLinkException(
                        ErrorCode.BAD_MENTIONS,
                        "too many mentions, or a name is too long (limit " + FieldLimits.MENTIONS_MAX + " names of "
                                + SessionClient.NAME_LENGTH_MAX + " characters)",
                        "Mention fewer peers, by their peer names.",
                        false));
    }
}
