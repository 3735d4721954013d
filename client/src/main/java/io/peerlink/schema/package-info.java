/** Reads the declarations in the protocol schema, for the router and the SDK. It is not part of the public API. */
@NullMarked
package io.peerlink.schema;

import org.jspecify.annotations.NullMarked;
