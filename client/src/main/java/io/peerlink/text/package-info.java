/** Decodes the text that users hand to the router, the command line and the SDK. Not part of the SDK's API. */
@NullMarked
package io.peerlink.text;

import org.jspecify.annotations.NullMarked;
