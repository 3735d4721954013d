/** Queries on the applied state. Each query reads one RocksDB snapshot. */
@NullMarked
package io.peerlink.statemachine.view;

import org.jspecify.annotations.NullMarked;
