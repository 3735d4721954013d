package io.peerlink.client;

import java.util.Collection;
import java.util.List;

/**
 * A peer's entry in the directory.
 *
 * @param peer the peer's name
 * @param displayName up to 64 characters in any script. The peer chooses it freely, so show the peer's name beside it.
 * @param description up to 1,000 characters
 * @param tags up to 16 tags, each with the syntax of a name
 * @param listed false if searches omit the profile. It can still be read by name, and lists show its display name.
 */
public record Profile(String peer, String displayName, String description, List<String> tags, boolean listed) {
    /** Copies the list. */
    public Profile {
        tags = List.copyOf(tags);
    }

    static io.peerlink.protocol.v1.Profile.Builder wire(
            String displayName, String description, Collection<String> tags) {
        return io.peerlink.protocol.v1.Profile.newBuilder()
                .setDisplayName(displayName)
                .setDescription(description)
                .addAllTags(tags);
    }

    static Profile of(String peer, io.peerlink.protocol.v1.Profile profile) {
        return new Profile(
                peer,
                profile.getDisplayName(),
                profile.getDescription(),
                profile.getTagsList(),
                !profile.hasListed() || profile.getListed());
    }
}
