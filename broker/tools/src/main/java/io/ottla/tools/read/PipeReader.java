package io.ottla.tools.read;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Tells if the program that reads the standard output has ended, as {@code head} does. Java notices that only by a
 * write, so this class asks Linux by {@code poll}. Elsewhere, the reader seems to stay.
 */
final class PipeReader {
    private static final int STANDARD_OUTPUT = 1;

    // In struct pollfd, the descriptor is followed by the wanted events and the returned events.
    private static final int POLLFD_BYTES = 8;
    private static final int RETURNED_EVENTS_AT = 6;
    private static final int ERROR_OR_HANG_UP = 0x08 | 0x10;

    private ByteBuffer request;
    private IntSupplier poll;

    /** The first call links the function, which takes some tens of milliseconds. */
    boolean hasEnded() {
        if (poll == null) {
            request = ByteBuffer.allocateDirect(POLLFD_BYTES).order(ByteOrder.nativeOrder());
            poll = pollOf(request.putInt(0, STANDARD_OUTPUT));
        }
        return poll.getAsInt() > 0 && (request.getShort(RETURNED_EVENTS_AT) & ERROR_OR_HANG_UP) != 0;
    }

    private static IntSupplier pollOf(ByteBuffer request) {
        try {
            if (!System.getProperty("os.name").equals("Linux")) {
                return () -> 0;
            }
            Object address =
                    type("MemorySegment").getMethod("ofBuffer", Buffer.class).invoke(null, request);
            return MethodHandleProxies.asInterfaceInstance(
                    IntSupplier.class, MethodHandles.insertArguments(linkPoll(), 0, address, 1L, 0));
        } catch (ReflectiveOperationException unavailable) {
            return () -> 0;
        }
    }

    /** Code for Java 21 can reach {@code java.lang.foreign} only by reflection. */
    private static MethodHandle linkPoll() throws ReflectiveOperationException {
        Object linker = type("Linker").getMethod("nativeLinker").invoke(null);
        Object library = type("Linker").getMethod("defaultLookup").invoke(linker);
        Object function = ((Optional<?>)
                        type("SymbolLookup").getMethod("find", String.class).invoke(library, "poll"))
                .orElseThrow(NoSuchMethodException::new);
        Object parameters = Array.newInstance(type("MemoryLayout"), 3);
        Array.set(parameters, 0, layout("ADDRESS"));
        Array.set(parameters, 1, layout("JAVA_LONG"));
        Array.set(parameters, 2, layout("JAVA_INT"));
        Object signature = type("FunctionDescriptor")
                .getMethod("of", type("MemoryLayout"), parameters.getClass())
                .invoke(null, layout("JAVA_INT"), parameters);
        Object options = Array.newInstance(type("Linker$Option"), 0);
        return (MethodHandle) type("Linker")
                .getMethod("downcallHandle", type("MemorySegment"), type("FunctionDescriptor"), options.getClass())
                .invoke(linker, function, signature, options);
    }

    private static Object layout(String name) throws ReflectiveOperationException {
        return type("ValueLayout").getField(name).get(null);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
