package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.List;

/** Read access to the users of issuers, under the rules of {@link StateView}. */
public interface UserView {
    /** Returns the secrets from which the issuer's names are derived. New users get their names from the first. */
    List<ByteString> nameSecrets(String issuer);

    /**
     * Returns the issuer's users by name, including the locked and erased ones. The scan is bounded, so a page can be short before the end.
     *
     * @param after the previous page's {@code next}; empty for the first page
     */
    SignInView.Page<String> all(String issuer, ByteString after, int usersMax);

    /** Returns the defaults for a name that no peer has. */
    Settings settings(String peer);

    /** @param staysUnlisted whether the user has no profile, and its next one is unlisted */
    record Settings(boolean guest, boolean presenceHidden, boolean staysUnlisted) {}
}
