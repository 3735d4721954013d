/** JMH benchmarks of single stages. */
@NullMarked
package io.peerlink.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
