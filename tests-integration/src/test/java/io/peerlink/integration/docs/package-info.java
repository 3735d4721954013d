/** Tests that compare the documentation with the code. */
@NullMarked
package io.peerlink.integration.docs;

import org.jspecify.annotations.NullMarked;
