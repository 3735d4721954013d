package io.peerlink.integration.support;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Lets at most four router processes run at once, because more cold JVMs starve each other on two cores. A class that needs more takes the
 * whole budget.
 *
 * <p>It also orders the classes by their {@link RouterProcesses}. One of JUnit's two workers begins with the first class and the other with
 * the last, so classes with processes run beside classes without, and a worker seldom waits.
 */
public final class ProcessBudget implements BeforeAllCallback, ClassOrderer {
    private static final int PROCESSES_MAX = 4;
    private static final Semaphore FREE = new Semaphore(PROCESSES_MAX, true);

    /** Returns the number of router processes that a test class or method declares. */
    static int of(AnnotatedElement test) {
        RouterProcesses declared = test.getAnnotation(RouterProcesses.class);
        return declared == null ? 0 : declared.value();
    }

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.<ClassDescriptor>comparingInt(each -> -mostOf(each.getTestClass()))
                        .thenComparing(each -> each.getTestClass().getName()));
    }

    private static int mostOf(Class<?> test) {
        return Arrays.stream(test.getDeclaredMethods())
                .mapToInt(ProcessBudget::of)
                .reduce(of(test), Math::max);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws InterruptedException {
        reserve(context, of(context.getRequiredTestClass()));
    }

    /** Waits for room. JUnit ends the reservation with the context: after the teardown, and also if the setup failed. */
    static void reserve(ExtensionContext context, int processes) throws InterruptedException {
        int permits = Math.min(processes, PROCESSES_MAX);
        FREE.acquire(permits);
        AutoCloseable reservation = () -> FREE.release(permits);
        context.getStore(Namespace.create(ProcessBudget.class)).put(context.getUniqueId(), reservation);
    }
}
