/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>The text that the router, the command line and the SDK read from users or show to them.
 */
@NullMarked
package io.peerlink.text;

import org.jspecify.annotations.NullMarked;
