/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>One peer's session across connections: leader discovery, the handshake and the attached stream. Only this package
 * and {@code admin} use gRPC.
 */
@NullMarked
package io.peerlink.client.session;

import org.jspecify.annotations.NullMarked;
