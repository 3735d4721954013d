package io.peerlink.client.identity;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An API token, with which a program acts as a peer without the peer's key.
 *
 * <p>Anyone who has the token can use it, so treat it like a password. {@link #toString} does not reveal it. Immutable.
 */
public final class ApiToken {
    private static final Pattern FORM = Pattern.compile("plk_([a-z0-9][a-z0-9._-]{0,63})_[A-Za-z0-9_-]{43}");

    private final String name;
    private final String secret;

    private ApiToken(String name, String secret) {
        this.name = name;
        this.secret = secret;
    }

    /**
     * Parses a token. Surrounding white space, such as the line break of a file, is ignored.
     *
     * @throws PeerLinkException BAD_TOKEN if the text does not have the form {@code plk_NAME_SECRET}
     */
    public static ApiToken of(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new PeerLinkException(
                    ErrorCode.BAD_TOKEN,
                    "the token is malformed",
                    "Copy the whole token, which starts with plk_.",
                    false);
        }
        return new ApiToken(parts.group(1), parts.group());
    }

    /** Returns the name of the token's peer. */
    public String name() {
        return name;
    }

    /** Returns the whole token, for storing it or passing it to another program. */
    public String secret() {
        return secret;
    }

    @Override
    public String toString() {
        return "API token of " + name;
    }
}
