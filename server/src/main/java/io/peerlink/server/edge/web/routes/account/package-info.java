/** The routes for accounts, profiles, erasures and an issuer's back end. */
@NullMarked
package io.peerlink.server.edge.web.routes.account;

import org.jspecify.annotations.NullMarked;
