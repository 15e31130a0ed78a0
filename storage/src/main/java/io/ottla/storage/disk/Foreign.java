package io.ottla.storage.disk;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Optional;

/** Reaches {@code java.lang.foreign} by reflection, since code for Java 21 cannot name it without {@code --enable-preview}. */
final class Foreign {
    private Foreign() {}

    /** True if native calls cause no warning. */
    static boolean isAllowed() throws ReflectiveOperationException {
        return (boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(Foreign.class.getModule());
    }

    static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }

    static Method method(String type, String name, Class<?>... parameters) throws ReflectiveOperationException {
        return type(type).getMethod(name, parameters);
    }

    /**
     * Links a function of the C library that returns an {@code int}.
     *
     * @param parameters names of constants in {@code ValueLayout}
     */
    static MethodHandle function(String name, String... parameters) throws ReflectiveOperationException {
        Object linker = method("Linker", "nativeLinker").invoke(null);
        Object library = method("Linker", "defaultLookup").invoke(linker);
        Object address = ((Optional<?>)
                        method("SymbolLookup", "find", String.class).invoke(library, name))
                .orElseThrow(() -> new NoSuchMethodException(name));
        Object layouts = Array.newInstance(type("MemoryLayout"), parameters.length);
        for (int i = 0; i < parameters.length; i++) {
            Array.set(layouts, i, layout(parameters[i]));
        }
        Object signature = method("FunctionDescriptor", "of", type("MemoryLayout"), layouts.getClass())
                .invoke(null, layout("JAVA_INT"), layouts);
        Object options = Array.newInstance(type("Linker$Option"), 0);
        Method link = method(
                "Linker", "downcallHandle", type("MemorySegment"), type("FunctionDescriptor"), options.getClass());
        return (MethodHandle) link.invoke(linker, address, signature, options);
    }

    private static Object layout(String name) throws ReflectiveOperationException {
        return type("ValueLayout").getField(name).get(null);
    }
}
