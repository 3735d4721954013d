/** Imports and exports an issuer's users, managed groups and messages as JSON lines. */
@NullMarked
package io.peerlink.cli.transfer;

import org.jspecify.annotations.NullMarked;
