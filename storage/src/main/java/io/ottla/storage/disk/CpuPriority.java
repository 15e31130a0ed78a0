package io.ottla.storage.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a thread that runs many fsyncs leave the CPU to more urgent threads, also to those of other processes. Java's own
 * priorities have no effect on Linux. Does nothing on other systems, or without native access.
 */
public final class CpuPriority {
    /** Such a thread gets about a tenth of a usual thread's share of a busy core. */
    private static final int NICE = 10;

    private static final int PRIO_PROCESS = 0;

    /** On Linux, this stands for the calling thread alone. */
    private static final int CALLER = 0;

    private static final Logger LOG = LoggerFactory.getLogger(CpuPriority.class);
    private static final Optional<MethodHandle> SET_PRIORITY = link();

    private CpuPriority() {}

    private static Optional<MethodHandle> link() {
        try {
            return CLibrary.isAllowed() && System.getProperty("os.name").equals("Linux")
                    ? Optional.of(CLibrary.function("setpriority", JAVA_INT, JAVA_INT, JAVA_INT))
                    : Optional.empty();
        } catch (NoSuchMethodException | UnsupportedOperationException | LinkageError missing) {
            LOG.debug("This Java cannot lower the priority of a thread", missing);
            return Optional.empty();
        }
    }

    /** Lowers the priority of the calling thread for good. The first call in a process links the native function. */
    public static void lower() {
        try {
            if (SET_PRIORITY.isPresent()) {
                SET_PRIORITY.get().invoke(PRIO_PROCESS, CALLER, NICE);
            }
        } catch (Throwable refused) {
            LOG.debug("Could not lower the priority of a thread", refused);
        }
    }
}
