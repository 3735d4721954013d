/** A cluster's certificate authorities and the certificates that they issue to routers. */
@NullMarked
package io.peerlink.cli.tls;

import org.jspecify.annotations.NullMarked;
