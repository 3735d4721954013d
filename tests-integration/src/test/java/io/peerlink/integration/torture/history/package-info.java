/** Histories: files of fixed-size binary records that survive a crash of their writer. */
@NullMarked
package io.peerlink.integration.torture.history;

import org.jspecify.annotations.NullMarked;
