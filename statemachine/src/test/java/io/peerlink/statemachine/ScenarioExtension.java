package io.peerlink.statemachine;

import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Supplies a new {@link Scenario} in a temporary directory for each constructor or method parameter of that type. After the test, it
 * closes the scenario and deletes the directory.
 */
final class ScenarioExtension implements ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ScenarioExtension.class);

    /** Ties a constructor's scenario to one test. By default it would stay open until the whole class has run. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext rootContext) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Scenario.class;
    }

    @Override
    public Scenario resolveParameter(ParameterContext parameter, ExtensionContext context) {
        // JUnit closes stored values in reverse order, so the scenario is closed before its directory is deleted.
        ExtensionContext.Store store = context.getStore(NAMESPACE);
        Path directory = createDirectory();
        store.put(directory, (AutoCloseable) () -> CheckpointFiles.delete(directory));
        Scenario scenario = new Scenario(directory);
        store.put(scenario, scenario);
        return scenario;
    }

    private static Path createDirectory() {
        try {
            return Files.createTempDirectory("scenario");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
