/**
 * Workarounds that need package-private access to Ratis 3.3.0. No other PeerLink code belongs here. Not every change in Ratis breaks this
 * code at compile time, so a router refuses to start on another Ratis version. The package is not null-marked, because Ratis' own classes
 * in it are not.
 */
package org.apache.ratis.server.impl;
