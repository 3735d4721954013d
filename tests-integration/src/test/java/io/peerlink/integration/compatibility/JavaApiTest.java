package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications that follow the last release's manual compile and link against this SDK. */
final class JavaApiTest {
    private static final Manual MANUAL = Manual.ofText("The field hidden is not in code: `new A().m()`, `A.N`, `A.Y`.");

    @TempDir
    private Path scratch;

    @Test
    void theSdkKeepsTheDocumentedNames() throws IOException {
        Path baseline = Baseline.last(Baseline.JAVA_API);
        Signatures released = Signatures.read(baseline);
        Manual manual = Manual.beside(baseline);

        assertThat(released.members("io.peerlink.client.PeerLinkClient")).contains("abstract String name()");
        assertThat(manual.names()).contains("PeerLinkClient", "name");
        assertThat(JavaApi.breakingChanges(released, manual, JavaApi.ofSdk())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public class A {}                          | class A {}                                          | A was removed
            public class A {}                          | public final class A {}                             | extensible
            public class A {}                          | public abstract class A {}                          | changed: class
            public class A {}                          | public class A { private A() {} }                   | new()
            public class A implements Cloneable {}     | public class A {}                                   | extends Cloneable
            public class A { public void m() {} }      | public class A {}                                   | void m()
            public class A { public void m() {} }      | public class A { protected void m() {} }            | void m()
            public class A { public void m() {} }      | public class A { public static void m() {} }        | void m()
            public class A { public void m() {} }      | public class A { public final void m() {} }         | void m()
            public class A { public static final int N = 1; } | public class A { public static final int N = 2; } | N = 1
            public interface A { void m(int n); }      | public interface A { void m(long n); }              | m(int)
            public interface A { Object m(); }         | public interface A { String m(); }                  | Object m()
            public interface A { void m(int... n); }   | public interface A { void m(int[] n); }             | m(int...)
            public interface A { Class<Long> m(); }    | public interface A { Class<String> m(); }           | Class<Long> m()
            public interface A { void m(); }           | public interface A { void m() throws Exception; }   | void m()
            public interface A {}                      | public interface A { void m(); }                    | lack: abstract void m()
            public interface A {}                      | public interface A extends Runnable {}              | lack: abstract void run()
            public interface A { default void m() {} } | public interface A { void m(); }                    | lack: abstract void m()
            public enum A { X, Y }                     | public enum A { X }                                 | A Y
            public record A(int x) {}                  | public record A(int x, int y) {}                    | new(int)
            """)
    void aBreakingChangeIsDetected(String before, String after, String finding) throws Exception {
        assertThat(JavaApi.breakingChanges(compile(before), MANUAL, compile(after)))
                .anyMatch(found -> found.contains(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public class A { void hidden() {} }    | public class A implements Cloneable { public void m() {} }
            public class A { public void m() {} }  | public class A extends B {} class B { public void m() {} }
            public class A { protected final void m() {} } | public class A { public void m() {} }
            public final class A {}                | public class A {}
            public interface A {}                  | public interface A { default void m() {} }
            public interface A { void m(); }       | public interface A { default void m() {} }
            public enum A { X }                    | public enum A { X, Y }
            public record A(int x) {}              | public record A(int x, int y) { public A(int x) { this(x, 0); } }
            public class A { public int hidden; }  | public class A {}
            public class A { public void other() {} } | public class A { public void other(int n) {} }
            public interface A { void a(); void b(); default void m() {} } | public interface A { void a(); void b(); void m(); void c(); }
            """)
    void aCompatibleChangePasses(String before, String after) throws Exception {
        assertThat(JavaApi.breakingChanges(compile(before), MANUAL, compile(after)))
                .isEmpty();
    }

    private Signatures compile(String source) throws IOException, ClassNotFoundException {
        Path directory = Files.createTempDirectory(scratch, "api");
        Path file = Files.writeString(directory.resolve("A.java"), "package sample; " + source);
        String output = directory.toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", output, "-d", output, file.toString()))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return JavaApi.of(List.of(loader.loadClass("sample.A")));
        }
    }
}
