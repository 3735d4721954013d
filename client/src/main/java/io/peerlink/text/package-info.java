/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>Decodes the text that users pass to the router, the command line and the SDK.
 */
@NullMarked
package io.peerlink.text;

import org.jspecify.annotations.NullMarked;
