/**
 * What Ratis 3.3.0 keeps to its own package and offers no public way to. Nothing else of ours belongs here. Not every change in
 * Ratis breaks this code at compile time, so a router refuses to start on another Ratis version. Not null-marked, as Ratis' own classes in it are not.
 */
package org.apache.ratis.server.impl;
