/** Tests that keep the documentation true. */
@NullMarked
package io.peerlink.integration.docs;

import org.jspecify.annotations.NullMarked;
