/** The guided demo and the web demo, which run on a temporary cluster. */
@NullMarked
package io.peerlink.cli.demo;

import org.jspecify.annotations.NullMarked;
