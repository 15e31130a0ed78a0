package io.ottla.broker.release;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lists the public API: each type on a line, and below it its public members, indented. The API has the classes that
 * programs call, the types in their signatures, and the components of those that are records.
 *
 * <p>To make the list of a release, run this class with that release's jars first on the class path. Its argument is
 * the file to write.
 */
final class PublicApi {
    static final String INDENT = "  ";

    private static final List<Class<?>> CALLED = List.of(
            Ottla.class,
            OttlaCluster.class,
            Settings.class,
            Settings.Builder.class,
            BrokerStartException.class,
            SettingsException.class);
    private static final Set<String> CALLED_PACKAGES = Set.of("io.ottla.broker.testing", "io.ottla.broker.metrics");

    private final Map<String, Set<String>> types = new TreeMap<>();

    private PublicApi() {}

    public static void main(String[] arguments) throws IOException {
        PublicApi api = new PublicApi();
        CALLED.forEach(api::reach);
        List<String> lines = new ArrayList<>();
        api.types.forEach((name, members) -> {
            lines.add(name);
            members.forEach(member -> lines.add(INDENT + member));
        });
        Files.write(Path.of(arguments[0]), lines);
    }

    /** The lines of a type. Empty unless it is public. */
    static Set<String> membersOf(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) ? describe(type, named -> {}) : Set.of();
    }

    private void reach(Type type) {
        if (type instanceof ParameterizedType generic) {
            reach(generic.getRawType());
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::reach);
        } else if (type instanceof Class<?> plain
                && isOwn(plain)
                && Modifier.isPublic(plain.getModifiers())
                && types.putIfAbsent(plain.getName(), membersOf(plain)) == null) {
            if (CALLED.contains(plain) || CALLED_PACKAGES.contains(plain.getPackageName())) {
                describe(plain, this::reach);
            }
            if (plain.isRecord()) {
                Arrays.stream(plain.getRecordComponents()).forEach(component -> reach(component.getGenericType()));
            }
            if (plain.isSealed()) {
                Arrays.stream(plain.getPermittedSubclasses()).forEach(this::reach);
            }
        }
    }

    /** @param named gets each type that the lines name */
    private static Set<String> describe(Class<?> type, Consumer<Type> named) {
        Function<Type, String> names = other -> {
            named.accept(other);
            return other.getTypeName().replace("java.lang.", "");
        };
        Set<String> members = new TreeSet<>();
        members.add(type.isInterface() ? "is an interface" : "is a class");
        Arrays.stream(type.getInterfaces()).forEach(parent -> members.add("implements " + names.apply(parent)));
        for (Class<?> parent = type.getSuperclass(); parent != null; parent = parent.getSuperclass()) {
            members.add("extends " + names.apply(parent));
        }
        for (Executable constructor : type.getConstructors()) {
            members.add("new" + parametersOf(constructor, names));
        }
        for (Field field : type.getFields()) {
            members.add(headOf(field, names.apply(field.getGenericType())));
        }
        for (Method method : type.getMethods()) {
            if (isOwn(method.getDeclaringClass()) && !method.isSynthetic() && !isOfObject(method)) {
                members.add(headOf(method, names.apply(method.getGenericReturnType())) + parametersOf(method, names));
            }
        }
        return members;
    }

    private static boolean isOfObject(Method method) {
        return Set.of("equals", "hashCode", "toString").contains(method.getName());
    }

    private static String headOf(Member member, String type) {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + type + " " + member.getName();
    }

    private static String parametersOf(Executable executable, Function<Type, String> names) {
        return Arrays.stream(executable.getGenericParameterTypes())
                .map(names)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static boolean isOwn(Class<?> type) {
        return type.getName().startsWith("io.ottla.");
    }
}
