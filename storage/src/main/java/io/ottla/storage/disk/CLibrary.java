package io.ottla.storage.disk;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Links functions of the system's C library. */
final class CLibrary {
    private CLibrary() {}

    /** True if native calls cause no warning. */
    static boolean isAllowed() {
        return CLibrary.class.getModule().isNativeAccessEnabled();
    }

    /**
     * Links a function that returns an {@code int}.
     *
     * @throws NoSuchMethodException if this system lacks the function
     * @throws UnsupportedOperationException if this Java cannot call C
     */
    @SuppressWarnings("restricted")
    static MethodHandle function(String name, MemoryLayout... parameters) throws NoSuchMethodException {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().find(name).orElseThrow(() -> new NoSuchMethodException(name)),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
    }
}
