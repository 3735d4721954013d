/** Tests of TLS, authorization, encryption and abuse protection. */
@NullMarked
package io.peerlink.integration.security;

import org.jspecify.annotations.NullMarked;
