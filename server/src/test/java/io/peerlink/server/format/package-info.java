@NullMarked
package io.peerlink.server.format;

import org.jspecify.annotations.NullMarked;
