package io.peerlink.server.raft;

import io.peerlink.server.identity.DataDirectory;
import io.peerlink.statemachine.Formats;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;

/** Stubs Ratis' large interfaces. It implements the methods that a test names, and runs default methods unchanged. */
public final class Stubs implements InvocationHandler {
    private final Map<String, Function<Object[], Object>> answers;

    private Stubs(Map<String, Function<Object[], Object>> answers) {
        this.answers = answers;
    }

    /** Creates a stub. {@code answers} maps each method name to a function of the call's arguments. */
    public static <T> T of(Class<T> type, Map<String, Function<Object[], Object>> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Stubs(answers)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Function<Object[], Object> answer = answers.get(method.getName());
        if (answer == null && method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        return Objects.requireNonNull(answer, () -> "nothing told for " + method)
                .apply(arguments);
    }

    /** Returns the history of a router with a new data directory, which is never written. */
    public static HistoryCheck history(String routerId) {
        return history(routerId, AppliedState.NONE);
    }

    /** Returns the history of such a router after an entry of this epoch. */
    public static HistoryCheck history(String routerId, long epoch) {
        return history(routerId, new AppliedState(1, OptionalLong.of(epoch), Formats.NEWEST, 0));
    }

    private static HistoryCheck history(String routerId, AppliedState state) {
        return new HistoryCheck(DataDirectory.open(Path.of("no-data"), "test", routerId, false), () -> state);
    }
}
