/** Tests of the code base's structure. */
@NullMarked
package io.peerlink.integration.structure;

import org.jspecify.annotations.NullMarked;
