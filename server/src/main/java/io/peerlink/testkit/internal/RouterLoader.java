package io.peerlink.testkit.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the router from the jars inside peerlink-testkit, so that the application's versions of Netty, gRPC and protobuf do not affect it.
 * Without those jars, as with peerlink-server, the router comes from the class path.
 */
public final class RouterLoader extends URLClassLoader {
    private static final String JARS = "META-INF/peerlink-router/";
    private static final ClassLoader APPLICATION = RouterLoader.class.getClassLoader();

    /** All routers share one loader, which loads the native libraries once. */
    private static @Nullable ClassLoader shared;

    static {
        registerAsParallelCapable();
    }

    private RouterLoader(URL[] jars) {
        super("peerlink-router", jars, getPlatformClassLoader());
    }

    public static RouterHandle start(String... settings) {
        ClassLoader loader = loader();
        return within(() -> {
            try {
                return (RouterHandle) loader.loadClass(RouterLoader.class.getPackageName() + ".EmbeddedRouter")
                        .getMethod("start", String[].class)
                        .invoke(null, (Object) settings);
            } catch (InvocationTargetException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new IllegalStateException("the test router did not start: " + e.getCause(), e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the test kit has no router", e);
            }
        });
    }

    /** Libraries find their services through the context class loader, which the router's threads inherit. */
    public static <T> T within(Supplier<T> task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader());
        try {
            return task.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static synchronized ClassLoader loader() {
        if (shared == null) {
            try (InputStream index = APPLICATION.getResourceAsStream(JARS + "index")) {
                shared = index == null
                        ? APPLICATION
                        : new RouterLoader(
                                unpack(new String(index.readAllBytes(), StandardCharsets.UTF_8).split(" ", -1)));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot unpack the test router into the temporary directory", e);
            }
        }
        return shared;
    }

    private static URL[] unpack(String[] names) throws IOException {
        Path directory = Files.createTempDirectory("peerlink-testkit");
        directory.toFile().deleteOnExit();
        URL[] jars = new URL[names.length];
        for (int i = 0; i < names.length; i++) {
            Path jar = directory.resolve(names[i]);
            jar.toFile().deleteOnExit();
            try (InputStream content =
                    Objects.requireNonNull(APPLICATION.getResourceAsStream(JARS + names[i]), names[i])) {
                Files.copy(content, jar);
            }
            jars[i] = jar.toUri().toURL();
        }
        return jars;
    }

    /** The router logs through the application's SLF4J. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("org.slf4j.") || name.equals(RouterHandle.class.getName())
                ? APPLICATION.loadClass(name)
                : super.loadClass(name, resolve);
    }
}
