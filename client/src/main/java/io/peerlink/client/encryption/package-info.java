/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>End-to-end encryption of direct messages ({@code sealed.proto}). This is the only package that uses Tink. It does
 * no network I/O.
 */
@NullMarked
package io.peerlink.client.encryption;

import org.jspecify.annotations.NullMarked;
