/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>Executors that run the application's callbacks.
 */
@NullMarked
package io.peerlink.client.callback;

import org.jspecify.annotations.NullMarked;
