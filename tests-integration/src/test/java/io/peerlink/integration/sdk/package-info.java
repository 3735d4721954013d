/** Tests of the Java SDK against real routers. */
@NullMarked
package io.peerlink.integration.sdk;

import org.jspecify.annotations.NullMarked;
