package io.peerlink.client.session;

import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import java.util.function.Supplier;

/** The credential with which a session authenticates its peer. */
public sealed interface Credential {
    String name();

    /** Returns true if a rejected credential can be replaced by a new one. */
    default boolean isRenewable() {
        return false;
    }

    /** Authenticates by signing the router's challenge. */
    record Key(Identity identity) implements Credential {
        @Override
        public String name() {
            return identity.name();
        }
    }

    /** Authenticates with a JWT, which the application supplies for each attach. The supplier may block. */
    record Jwt(String name, Supplier<String> supplier, boolean isRenewable) implements Credential {}

    /** Authenticates with an API token. */
    record Token(ApiToken token) implements Credential {
        @Override
        public String name() {
            return token.name();
        }
    }
}
