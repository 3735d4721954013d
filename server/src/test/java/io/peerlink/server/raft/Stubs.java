package io.peerlink.server.raft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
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
}
