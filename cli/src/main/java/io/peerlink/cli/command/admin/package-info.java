/** Commands that manage access, operator keys and certificates. */
@NullMarked
package io.peerlink.cli.command.admin;

import org.jspecify.annotations.NullMarked;
