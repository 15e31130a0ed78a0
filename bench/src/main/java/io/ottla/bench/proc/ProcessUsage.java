package io.ottla.bench.proc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The CPU time and memory of a process at one moment.
 *
 * @param cpuMs user and system time of all threads since the start of the process, in steps of 10 ms
 * @param residentKib resident memory
 * @param residentPeakKib the highest resident memory since the start
 */
public record ProcessUsage(long cpuMs, long residentKib, long residentPeakKib) {
    /** {@code /proc} counts CPU time in ticks of this length on every Linux that Java runs on (USER_HZ is 100). */
    private static final long TICK_MS = 10;

    /** utime is field 14, and stime is field 15. Field 3 is the first after the process name. */
    private static final int USER_TICKS = 14 - 3;

    private static final int SYSTEM_TICKS = 15 - 3;

    /** Reads the values of process {@code pid}. */
    public static ProcessUsage of(long pid) {
        Path folder = Path.of("/proc", Long.toString(pid));
        try {
            return parse(Files.readString(folder.resolve("stat")), Files.readAllLines(folder.resolve("status")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read /proc of process " + pid, e);
        }
    }

    /** Reads the sums of several processes. */
    public static ProcessUsage of(List<Long> pids) {
        ProcessUsage sum = new ProcessUsage(0, 0, 0);
        for (long pid : pids) {
            ProcessUsage one = of(pid);
            sum = new ProcessUsage(
                    sum.cpuMs + one.cpuMs,
                    sum.residentKib + one.residentKib,
                    sum.residentPeakKib + one.residentPeakKib);
        }
        return sum;
    }

    /** The bytes that these processes have read from disks, and not from the page cache. */
    public static long diskReadBytes(List<Long> pids) throws IOException {
        long bytes = 0;
        for (long pid : pids) {
            bytes += number(Files.readAllLines(Path.of("/proc", Long.toString(pid), "io")), "read_bytes:");
        }
        return bytes;
    }

    static ProcessUsage parse(String stat, List<String> status) {
        return new ProcessUsage(cpuMs(stat), number(status, "VmRSS:"), number(status, "VmHWM:"));
    }

    /** The CPU time in a {@code stat} file of a process or thread. */
    static long cpuMs(String stat) {
        // The process name may contain blanks and parentheses.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        long ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]);
        return ticks * TICK_MS;
    }

    private static long number(List<String> status, String field) {
        return status.stream()
                .filter(line -> line.startsWith(field))
                .map(line -> line.substring(field.length()).replace("kB", "").strip())
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + field + " in " + status));
    }
}
