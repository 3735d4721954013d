package io.peerlink.cli.output;

import io.peerlink.client.Encryption;

/** Describes a message's end-to-end encryption state to the user. */
final class SealText {
    private SealText() {}

    /** Returns the marker that follows the sender's name. It precedes the text, so an unencrypted message cannot forge it. */
    static String mark(Encryption encryption, boolean again) {
        return switch (encryption) {
            case NONE -> "";
            case VERIFIED -> again ? " [sealed, again]" : " [sealed]";
            case FORMER_KEY -> " [sealed, former key]";
            case KEY_CHANGED, FORGED, REPLAYED, NO_KEY, UNREADABLE, NOT_OPENED -> " [sealed, not opened]";
        };
    }

    /** Returns the message's text, or the reason why it cannot be decrypted. */
    static String text(String sender, Encryption encryption, String text) {
        return switch (encryption) {
            case NONE, VERIFIED, FORMER_KEY -> text;
            case KEY_CHANGED ->
                "KEY_CHANGED the key of " + sender + " differs from the pinned key; verify it with: peerlink keys show "
                        + sender;
            case FORGED -> "FORGED the message is not from " + sender + ", or was sealed for another conversation";
            case REPLAYED -> "REPLAYED the message was already seen at another position";
            case NO_KEY -> "NO_KEY the message was encrypted for a key that is not on this machine";
            case UNREADABLE -> "UNREADABLE this version does not support the message's format";
            case NOT_OPENED -> "NOT_OPENED cannot use the end-to-end encryption files on this machine";
        };
    }
}
