package io.peerlink.client;

import java.util.List;

/**
 * A peer's entry in the directory.
 *
 * @param peer the peer's name
 * @param displayName up to 64 characters in any script. The peer chooses it freely, so show the peer's name beside it.
 * @param description up to 1,000 characters
 * @param tags up to 16 tags, each with the syntax of a name
 */
public record Profile(String peer, String displayName, String description, List<String> tags) {
    /** Copies the list. */
    public Profile {
        tags = List.copyOf(tags);
    }

    static Profile of(String peer, io.peerlink.protocol.v1.Profile profile) {
        return new Profile(peer, profile.getDisplayName(), profile.getDescription(), profile.getTagsList());
    }
}
