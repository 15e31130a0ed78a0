package io.ottla.bench.proc;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Linux's clock for the CPU time of a process. Unlike {@link ThreadTimes}, it includes the threads that have ended. */
public final class ProcessClock {
    @SuppressWarnings("restricted")
    private static final MethodHandle CLOCK_GETTIME = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("clock_gettime"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

    private ProcessClock() {}

    /** The CPU time of a JVM so far, without that of its compiler threads. */
    public static long nanosWithoutCompilers(long pid) {
        long compilers = CompilerUsage.threads(pid).stream()
                .filter(CompilerUsage::isCompiler)
                .flatMap(thread -> CompilerUsage.read(thread, "schedstat").stream())
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[0]))
                .sum();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(ValueLayout.JAVA_LONG, 2);
            // This is the id that clock_getcpuclockid returns.
            int clock = (~(int) pid << 3) | 2;
            if ((int) CLOCK_GETTIME.invokeExact(clock, time) != 0) {
                throw new IllegalArgumentException("there is no process " + pid);
            }
            return time.getAtIndex(ValueLayout.JAVA_LONG, 0) * 1_000_000_000
                    + time.getAtIndex(ValueLayout.JAVA_LONG, 1)
                    - compilers;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot read the CPU time of process " + pid, e);
        }
    }
}
