package io.ottla.broker.cli;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Finds when this process began, to tell how long the start took. On Linux, this class computes the time from the
 * machine's uptime, which is exact to hundredths of a second. Java's own answer can be wrong by a second there.
 */
final class ProcessStart {
    /**
     * Set by {@code bin/ottla} if the script did other work first, such as a build. The script's process becomes the
     * JVM, so the age of the process includes that work. The start time of the JVM is used instead.
     */
    static final String AFTER_OTHER_WORK = "ottla.launcher.worked";

    private static final Path MACHINE = Path.of("/proc/uptime");
    private static final Path PROCESS = Path.of("/proc/self/stat");
    private static final long MS_PER_SECOND = 1_000;

    /** Linux gives the start of a process in ticks of this length, counted from the boot. */
    private static final long TICK_MS = 10;

    /**
     * The index of the start time among the fields after the process name. In the whole line, the start time is field
     * 22, and the first field after the name is field 3.
     */
    private static final int START_TICKS = 22 - 3;

    private ProcessStart() {}

    static Instant ofThisOne() {
        if (Boolean.getBoolean(AFTER_OTHER_WORK)) {
            // Java's management classes take a while to load, so they are used only here.
            return Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        }
        Instant now = Instant.now();
        try {
            return now.minusMillis(ageMs(Files.readString(MACHINE), Files.readString(PROCESS)));
        } catch (IOException | RuntimeException otherSystem) {
            return ProcessHandle.current().info().startInstant().orElse(now);
        }
    }

    static long ageMs(String machine, String process) {
        double machineSeconds = Double.parseDouble(machine.substring(0, machine.indexOf(' ')));
        String[] fields = process.substring(process.lastIndexOf(')') + 2).split(" ", -1);
        long ageMs = Math.round(machineSeconds * MS_PER_SECOND) - Long.parseLong(fields[START_TICKS]) * TICK_MS;
        if (ageMs < 0) {
            throw new IllegalArgumentException("the process began after the uptime that this container shows");
        }
        return ageMs;
    }
}
