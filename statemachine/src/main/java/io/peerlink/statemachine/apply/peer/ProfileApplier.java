package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.HidePresence;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.Directory;
import io.peerlink.statemachine.state.EntryState;
import java.util.Objects;
import java.util.stream.Stream;

/** Updates the caller's directory profile and the visibility of its presence. */
public final class ProfileApplier {
    private final EntryState state;

    public ProfileApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult setProfile(String peer, SetProfile request) {
        if (Stream.concat(request.getTermsList().stream(), request.getTagsList().stream())
                .anyMatch(text -> text.indexOf(0) >= 0)) {
            return new RequestResult.Refused(Rejection.BAD_PROFILE);
        }
        boolean listed = (request.hasListed() && state.entry().reached(Formats.VERSION_0_4))
                ? request.getListed()
                : !Directory.isUnlisted(state.transaction(), peer)
                        && !Objects.requireNonNull(state.peers().find(peer)).getStaysUnlisted();
        if (state.entry().reached(Formats.VERSION_0_5)) {
            // A deletion leaves no row in UNLISTED_PROFILES.
            state.peers().setStaysUnlisted(peer, !listed && request.getTermsCount() == 0);
        }
        ProfileRecord.Builder profile = ProfileRecord.newBuilder()
                .setDisplayName(request.getDisplayName())
                .setDescription(request.getDescription())
                .addAllTags(request.getTagsList())
                .addAllTerms(request.getTermsList());
        if (state.entry().reached(Formats.VERSION_0_6)) {
            keepUnnamedFields(peer, request, profile);
        }
        Directory.replace(state, peer, profile.build(), listed);
        return new RequestResult.Done(peer, state.clockMs());
    }

    /** Another request may have changed the profile since the router read these fields into the command. */
    private void keepUnnamedFields(String peer, SetProfile request, ProfileRecord.Builder profile) {
        ProfileRecord stored = Objects.requireNonNullElse(
                Directory.find(state.transaction(), peer), ProfileRecord.getDefaultInstance());
        // Only the router can compute terms. An unlisted profile from before log format 17 has none, and the command
        // has its name.
        if (request.getKeepDisplayName() && stored.getTermsCount() > 0) {
            profile.setDisplayName(stored.getDisplayName()).clearTerms().addAllTerms(stored.getTermsList());
        }
        if (request.getKeepDescription()) {
            profile.setDescription(stored.getDescription());
        }
        if (request.getKeepTags()) {
            profile.clearTags().addAllTags(stored.getTagsList());
        }
    }

    public RequestResult hidePresence(String peer, HidePresence request) {
        state.peers().hidePresence(peer, request.getHidden());
        return new RequestResult.Done(peer, state.clockMs());
    }
}
