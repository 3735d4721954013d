package io.peerlink.integration.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Declares that a test class or method runs routers as processes, because it needs a signal, a disk fault, a JVM option or a script. It
 * starts only when {@link ProcessBudget} has room for them.
 *
 * <p>A {@link TestCluster} with at most this many routers runs them all as processes. With the value 1, a larger cluster runs only its
 * leader as a process, which is enough to kill or pause the leader. On a method, the value must be 1, and the process replaces a router in
 * the JVM for that test alone.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(ProcessBudget.class)
public @interface RouterProcesses {
    /** The most router processes that run at one time. */
    int value();
}
