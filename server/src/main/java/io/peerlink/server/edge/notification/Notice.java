package io.peerlink.server.edge.notification;

/**
 * What a push, or a paragraph of a mail, says about one conversation.
 *
 * @param tag a notification replaces an earlier one with the same tag
 * @param title one line
 * @param text one line
 * @param path the app's address of the message, after the {@code #}
 */
record Notice(String tag, String title, String text, String path) {}
