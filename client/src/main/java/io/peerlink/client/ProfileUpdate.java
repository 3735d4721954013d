package io.peerlink.client;

import io.peerlink.protocol.v1.PutUserRequest;
import java.util.Collection;

/** The fields of a {@link Profile} that {@link BackEnd#updateUser} changes. The others keep their values. Immutable. */
public final class ProfileUpdate {
    private final PutUserRequest request;

    private ProfileUpdate(PutUserRequest.Builder request) {
        this.request = request.build();
    }

    /** Returns an update that changes nothing. */
    public static ProfileUpdate none() {
        return new ProfileUpdate(PutUserRequest.newBuilder()
                .setKeepDisplayName(true)
                .setKeepDescription(true)
                .setKeepTags(true));
    }

    /** Returns a copy that sets the display name. */
    public ProfileUpdate withDisplayName(String displayName) {
        return new ProfileUpdate(
                request.toBuilder().clearKeepDisplayName().setProfile(profile().setDisplayName(displayName)));
    }

    /** Returns a copy that sets the description. */
    public ProfileUpdate withDescription(String description) {
        return new ProfileUpdate(
                request.toBuilder().clearKeepDescription().setProfile(profile().setDescription(description)));
    }

    /** Returns a copy that replaces the tags. */
    public ProfileUpdate withTags(Collection<String> tags) {
        return new ProfileUpdate(request.toBuilder()
                .clearKeepTags()
                .setProfile(profile().clearTags().addAllTags(tags)));
    }

    /** Returns a copy that sets {@link Profile#listed}. */
    public ProfileUpdate withListed(boolean listed) {
        return new ProfileUpdate(request.toBuilder().setProfile(profile().setListed(listed)));
    }

    private io.peerlink.protocol.v1.Profile.Builder profile() {
        return request.getProfile().toBuilder();
    }

    PutUserRequest wire() {
        return request;
    }
}
