/** The training run of {@code peerlink-server optimize}. */
@NullMarked
package io.peerlink.cli.bench.training;

import org.jspecify.annotations.NullMarked;
