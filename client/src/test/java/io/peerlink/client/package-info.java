/** Tests of the SDK against scripted routers on real sockets. */
@NullMarked
package io.peerlink.client;

import org.jspecify.annotations.NullMarked;
