package io.peerlink.client.session;

import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import java.util.function.Supplier;

/** How a session proves its peer's name. */
public sealed interface Credential {
    String name();

    /** Whether a rejected credential can be replaced by a new one. */
    default boolean isRenewable() {
        return false;
    }

    /** By signing the router's challenge. */
    record Key(Identity identity) implements Credential {
        @Override
        public String name() {
            return identity.name();
        }
    }

    /** By presenting a JWT, which the application supplies for each attach. The supplier may block. */
    record Jwt(String name, Supplier<String> supplier, boolean isRenewable) implements Credential {}

    /** By presenting an API token. */
    record Token(ApiToken token) implements Credential {
        @Override
        public String name() {
            return token.name();
        }
    }
}
