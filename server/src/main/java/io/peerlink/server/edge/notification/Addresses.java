package io.peerlink.server.edge.notification;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.edge.auth.UserNames;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.statemachine.StateView;
import io.peerlink.text.EmailAddresses;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates email addresses, and finds their users. */
final class Addresses {
    private static final int LENGTH_MAX = 254;
    /** One plain address. It has no route, comment or quoted part, so every relay reads it as the same mailbox. */
    private static final Pattern FORM =
            Pattern.compile("[a-z0-9#$&'*+/=?^_`{|}~-]+(\\.[a-z0-9#$&'*+/=?^_`{|}~-]+)*@[a-z0-9-]+(\\.[a-z0-9-]+)+");

    private Addresses() {}

    /** Returns the address in lower case, or empty if the text is not one. */
    static Optional<String> parse(String text) {
        return Optional.of(EmailAddresses.lowerAscii(text.strip()))
                .filter(address -> address.length() <= LENGTH_MAX && !address.contains("=?"))
                .filter(FORM.asMatchPredicate());
    }

    static String require(String text) {
        return parse(text)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_ADDRESS,
                        "the text is not one email address in ASCII",
                        "pass an address such as ann@example.com"));
    }

    /** Returns the user that has the address. A user whose name derives from it has it until the user gets another one. */
    static Optional<String> userOf(StateView view, Issuer issuer, String address) {
        return view.contacts()
                .holder(issuer.name(), address)
                .or(() -> namedAfter(view, issuer, address)
                        .filter(peer -> neverHadOne(
                                view.contacts().of(peer, view.clockMs()).settings())));
    }

    private static boolean neverHadOne(ContactRecord contact) {
        return contact.getAddressKey().isEmpty() && !contact.getAddressRetired();
    }

    /** Returns the existing user whose name derives from the address. */
    static Optional<String> namedAfter(StateView view, Issuer issuer, String address) {
        return UserNames.of(view, issuer, address)
                .filter(peer -> view.jwtOwner(peer)
                        .filter(owner -> owner.issuer().equals(issuer.name()))
                        .isPresent());
    }
}
