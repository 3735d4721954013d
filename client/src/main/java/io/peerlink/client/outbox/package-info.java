/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>The send path: assigns request sequences and keeps each request until its outcome arrives. It does no network I/O.
 */
@NullMarked
package io.peerlink.client.outbox;

import org.jspecify.annotations.NullMarked;
