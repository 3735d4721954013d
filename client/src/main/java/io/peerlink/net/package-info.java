/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>Chooses the ports of local routers for the command line and the test kit.
 */
@NullMarked
package io.peerlink.net;

import org.jspecify.annotations.NullMarked;
