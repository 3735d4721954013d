package io.peerlink.client;

import java.util.Optional;

/**
 * A user of a JWT issuer, as its back end sees it. See {@link BackEnd#getUser}.
 *
 * @param name the user's peer name
 * @param profile empty if the user has none
 * @param suspended whether the issuer has shut the user out
 * @param erased whether the user was erased, so that only its name remains
 */
public record IssuerUser(String name, Optional<Profile> profile, boolean suspended, boolean erased) {}
