/** Typed tables over RocksDB, with one transaction per log entry. No other package uses the RocksDB API. */
@NullMarked
package io.peerlink.statemachine.store;

import org.jspecify.annotations.NullMarked;
