package io.peerlink.integration.compatibility;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Finds the production classes on the class path. */
final class PackageClasses {
    private PackageClasses() {}

    /** Loads the classes of the selected packages, nested classes included, without initializing them. */
    static List<Class<?>> of(Predicate<String> packages) throws IOException {
        return ClassPath.from(PackageClasses.class.getClassLoader()).getAllClasses().stream()
                .filter(found -> packages.test(found.getPackageName()))
                .filter(found -> !found.url().toString().contains("/test-classes/"))
                .<Class<?>>map(ClassPath.ClassInfo::load)
                .toList();
    }
}
