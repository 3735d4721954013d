/** Clients for the web port. */
@NullMarked
package io.peerlink.integration.support.web;

import org.jspecify.annotations.NullMarked;
