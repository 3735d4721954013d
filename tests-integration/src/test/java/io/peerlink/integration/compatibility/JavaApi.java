package io.peerlink.integration.compatibility;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Extracts the signatures that applications compile and link against, and finds the changes that break them. */
final class JavaApi {
    private static final Set<String> PACKAGES = Set.of(
            "io.peerlink.client",
            "io.peerlink.client.admin",
            "io.peerlink.client.identity",
            "io.peerlink.protocol.v1",
            "io.peerlink.testkit");

    /** Marks a type that an application can extend or implement. */
    private static final String EXTENSIBLE = "extensible";

    private JavaApi() {}

    /** The API of the SDK and the test kit on the class path. */
    static Signatures ofSdk() throws IOException {
        return of(PackageClasses.of(PACKAGES::contains));
    }

    static Signatures of(List<Class<?>> classes) {
        Signatures api = new Signatures();
        for (Class<?> type : classes) {
            if (isVisible(type)) {
                members(type).forEach(member -> api.add(type.getName(), shorten(member, type)));
            }
        }
        return api;
    }

    /** Describes each change that breaks the source or the classes of a program that follows the manual. */
    static List<String> breakingChanges(Signatures baseline, Manual manual, Signatures current) {
        List<String> changes = new ArrayList<>(
                manual.shownPart(baseline, current, JavaApi::nameOf).missingFrom(current, JavaApi::provides));
        for (String type : baseline.types()) {
            Set<String> released = baseline.members(type);
            if (isCallback(type, released)) {
                current.members(type).stream()
                        .filter(member -> member.startsWith("abstract ") && !released.contains(member))
                        .forEach(member -> changes.add(type + ": existing implementations lack: " + member));
            }
        }
        return changes;
    }

    /** Applications implement the handlers and listeners, which have at most one abstract method. Only protoc implements an OrBuilder. */
    private static boolean isCallback(String type, Set<String> members) {
        return members.contains(EXTENSIBLE)
                && !type.endsWith("OrBuilder")
                && members.stream()
                                .filter(member -> member.startsWith("abstract "))
                                .count()
                        <= 1;
    }

    private static String nameOf(String type, String member) {
        if (member.matches("extensible|extends .*|(\\w+ )*(class|interface)(<.*)?")) {
            return Manual.lastName(type);
        }
        String name = Manual.lastName(member.split("[(=]", 2)[0]);
        return name.equals("new") ? "new " + Manual.lastName(type) : name;
    }

    /** A member may lose the modifiers abstract, final and protected. A method may become abstract, which callers do not notice. */
    private static boolean provides(Set<String> members, String released) {
        return Stream.of(released, released.replaceFirst("^(abstract|final) ", ""))
                        .flatMap(member -> Stream.of(member, member.replaceFirst("protected ", "")))
                        .anyMatch(members::contains)
                || (members.contains("interface") && members.contains("abstract " + released));
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>();
        members.add(modifiers(type.getModifiers() & ~Modifier.FINAL, !type.isInterface())
                + (type.isInterface() ? "interface" : "class")
                + typeParameters(type.getTypeParameters()));
        List<Constructor<?>> constructors =
                Stream.of(type.getDeclaredConstructors()).filter(JavaApi::isApi).toList();
        boolean extensible = !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface() || !constructors.isEmpty());
        if (extensible) {
            members.add(EXTENSIBLE);
        }
        constructors.forEach(constructor -> members.add(signature(constructor, "new", false)));
        addInherited(type, type, extensible, members);
        // getMethods() resolves overriding, and includes abstract methods inherited from other libraries.
        for (Method method : type.getMethods()) {
            boolean generated = method.isBridge() && !isInheritedFromHiddenClass(method);
            // Some versions of protoc override this method, and others inherit it. Callers link in both cases.
            boolean mayBeOwn = method.getName().equals("getDescriptorForType");
            if (!generated
                    && (isOwn(method.getDeclaringClass(), type)
                            || mayBeOwn
                            || Modifier.isAbstract(method.getModifiers()))) {
                members.add(signature(method, extensible));
            }
        }
        return members;
    }

    /** Adds the supertypes, fields and protected methods that {@code type} inherits from {@code declaring} and its supertypes. */
    private static void addInherited(Class<?> type, Class<?> declaring, boolean extensible, List<String> members) {
        Stream.of(declaring.getDeclaredFields()).filter(JavaApi::isApi).forEach(field -> members.add(signature(field)));
        Stream.of(declaring.getDeclaredMethods())
                .filter(method -> extensible && isApi(method) && Modifier.isProtected(method.getModifiers()))
                .forEach(method -> members.add(signature(method, true)));
        List<Class<?>> parents = new ArrayList<>(List.of(declaring.getInterfaces()));
        List<Type> genericParents = new ArrayList<>(List.of(declaring.getGenericInterfaces()));
        if (declaring.getSuperclass() != null && declaring.getSuperclass() != Object.class) {
            parents.add(declaring.getSuperclass());
            genericParents.add(declaring.getGenericSuperclass());
        }
        for (int i = 0; i < parents.size(); i++) {
            if (isVisible(parents.get(i))) {
                members.add("extends " + genericParents.get(i).getTypeName());
            }
            if (isOwn(parents.get(i), type)) {
                addInherited(type, parents.get(i), extensible, members);
            }
        }
    }

    /** javac publishes the public methods of a package-private superclass through bridge methods. */
    private static boolean isInheritedFromHiddenClass(Method bridge) {
        Class<?> parent = bridge.getDeclaringClass().getSuperclass();
        return parent != null && !isVisible(parent);
    }

    private static boolean isOwn(Class<?> declaring, Class<?> type) {
        return declaring.getProtectionDomain().equals(type.getProtectionDomain());
    }

    private static boolean isApi(Member member) {
        return isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static String signature(Field field) {
        String signature =
                modifiers(field.getModifiers(), true) + field.getGenericType().getTypeName() + " " + field.getName();
        boolean constant = Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
        try {
            // javac copies the value of a constant into the application.
            field.setAccessible(true);
            return constant ? signature + " = " + field.get(null) : signature;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String signature(Method method, boolean overridable) {
        return signature(method, method.getGenericReturnType().getTypeName() + " " + method.getName(), overridable);
    }

    private static String signature(Executable executable, String name, boolean overridable) {
        String parameters = names(Stream.of(executable.getGenericParameterTypes()), ", ");
        String checked = names(
                Stream.of(executable.getExceptionTypes())
                        .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown)),
                ", ");
        return modifiers(executable.getModifiers(), overridable)
                + (typeParameters(executable.getTypeParameters()) + " " + name).strip()
                + "(" + (executable.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    /** @param restrictions whether to include the modifiers abstract and final, which restrict how applications use the member */
    private static String modifiers(int modifiers, boolean restrictions) {
        return (restrictions && Modifier.isAbstract(modifiers) ? "abstract " : "")
                + (restrictions && Modifier.isFinal(modifiers) ? "final " : "")
                + (Modifier.isProtected(modifiers) ? "protected " : "")
                + (Modifier.isStatic(modifiers) ? "static " : "");
    }

    private static String typeParameters(TypeVariable<?>[] parameters) {
        return parameters.length == 0
                ? ""
                : Stream.of(parameters)
                        .map(parameter -> parameter + " extends " + names(Stream.of(parameter.getBounds()), " & "))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String names(Stream<? extends Type> types, String separator) {
        return types.map(Type::getTypeName).collect(Collectors.joining(separator));
    }

    /** Removes the package from type names that need no import, and from protobuf types. */
    private static String shorten(String member, Class<?> type) {
        return member.replaceAll(
                "\\b(java\\.lang|com\\.google\\.protobuf|" + type.getPackageName() + ")\\.(?=[A-Z])", "");
    }
}
