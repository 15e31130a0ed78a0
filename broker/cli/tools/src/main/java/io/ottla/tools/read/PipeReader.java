package io.ottla.tools.read;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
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

    /** Returns the reader's command line if it is {@code ottla write}, or its launcher. Empty on a system without /proc. */
    static List<String> writeCommand() {
        try {
            Path pipe = Files.readSymbolicLink(Path.of("/proc/self/fd/" + STANDARD_OUTPUT));
            if (!pipe.toString().startsWith("pipe:")) {
                return List.of();
            }
            try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
                for (Path process : processes) {
                    List<String> command = writeCommandAt(pipe, process);
                    if (!command.isEmpty()) {
                        return command;
                    }
                }
            }
            return List.of();
        } catch (IOException | DirectoryIteratorException unknown) {
            return List.of();
        }
    }

    private static List<String> writeCommandAt(Path pipe, Path process) {
        try {
            if (!Files.readSymbolicLink(process.resolve("fd/0")).equals(pipe)) {
                return List.of();
            }
            String command = Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
            return command.contains("io.ottla.tools.write.") || command.contains("ottla\0write\0")
                    ? List.of(command.split("\0"))
                    : List.of();
        } catch (IOException endedOrOfAnotherUser) {
            return List.of();
        }
    }

    private static IntSupplier pollOf(ByteBuffer request) {
        if (!System.getProperty("os.name").equals("Linux")) {
            return () -> 0;
        }
        try {
            return MethodHandleProxies.asInterfaceInstance(
                    IntSupplier.class,
                    MethodHandles.insertArguments(linkPoll(), 0, MemorySegment.ofBuffer(request), 1L, 0));
        } catch (UnsupportedOperationException | NoSuchElementException | IllegalCallerException unavailable) {
            return () -> 0;
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle linkPoll() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("poll"),
                FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    }
}
