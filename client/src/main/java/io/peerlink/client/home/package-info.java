/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>Locates the user's directories for keys and state, and replaces, renames and fsyncs files.
 */
@NullMarked
package io.peerlink.client.home;

import org.jspecify.annotations.NullMarked;
