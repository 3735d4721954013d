/** One list of scenarios, which runs against the Java, JavaScript and Python clients. */
@NullMarked
package io.peerlink.integration.sdk.scenarios;

import org.jspecify.annotations.NullMarked;
