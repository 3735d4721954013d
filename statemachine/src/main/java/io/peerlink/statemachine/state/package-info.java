/** The stored state by subject: the rows, their keys, and the rules for reading and changing them. */
@NullMarked
package io.peerlink.statemachine.state;

import org.jspecify.annotations.NullMarked;
