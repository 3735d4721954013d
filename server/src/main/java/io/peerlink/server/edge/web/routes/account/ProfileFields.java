package io.peerlink.server.edge.web.routes.account;

import io.peerlink.protocol.v1.Profile;
import io.peerlink.server.edge.web.http.JsonFields;
import java.util.List;

/**
 * The profile in a request's body.
 *
 * @param profile has an empty value for each field that is null or absent
 * @param named those of {@code display_name}, {@code description} and {@code tags} that the request sets or clears
 * @param hasValue whether any field, including {@code listed}, is present and not null
 */
record ProfileFields(Profile profile, List<String> named, boolean hasValue) {
    private static final List<String> CONTENT = List.of("display_name", "description", "tags");

    static ProfileFields of(JsonFields fields) {
        Profile.Builder profile = Profile.newBuilder()
                .setDisplayName(fields.optionalText("display_name").orElse(""))
                .setDescription(fields.optionalText("description").orElse(""))
                .addAllTags(fields.texts("tags").orElse(List.of()));
        fields.optionalFlag("listed").ifPresent(profile::setListed);
        // A serializer that writes every unset field produces this body, for example to suspend a user.
        boolean unset = fields.isNull("listed") && CONTENT.stream().allMatch(fields::isNull);
        return new ProfileFields(
                profile.build(),
                unset ? List.of() : CONTENT.stream().filter(fields::has).toList(),
                profile.hasListed() || CONTENT.stream().anyMatch(name -> fields.has(name) && !fields.isNull(name)));
    }
}
