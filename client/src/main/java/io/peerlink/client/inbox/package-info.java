/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>The receive path: drops duplicates, calls the handler in order, acknowledges with a cursor and tracks receipts. It
 * does no network I/O.
 */
@NullMarked
package io.peerlink.client.inbox;

import org.jspecify.annotations.NullMarked;
