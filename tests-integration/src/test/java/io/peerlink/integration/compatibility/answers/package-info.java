/** Records how a release answers generated HTTP requests, and repeats the accepted ones. See {@code docs/compatibility.md}. */
@NullMarked
package io.peerlink.integration.compatibility.answers;

import org.jspecify.annotations.NullMarked;
