/** Fixtures for the fuzz targets of several modules. */
@NullMarked
package io.peerlink.integration.fuzz;

import org.jspecify.annotations.NullMarked;
