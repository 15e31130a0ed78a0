package io.ottla.bench.proc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The time of all CPUs of this machine since its start, in kernel ticks.
 *
 * @param withheld the time in which a thread was ready, but the host ran other virtual machines ("steal")
 * @param idle the time without a ready thread, including waits for a disk
 * @param total the whole time
 */
public record CpuTime(long withheld, long idle, long total) {
    /** user, nice, system, idle, iowait, irq, softirq and steal. Later fields are already part of user and nice. */
    private static final int FIELDS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** Reads {@code /proc/stat}. */
    public static CpuTime now() {
        try {
            return parse(Files.readAllLines(Path.of("/proc/stat")).getFirst());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read /proc/stat", e);
        }
    }

    static CpuTime parse(String firstLine) {
        long[] ticks = Stream.of(firstLine.strip().split(" +", -1))
                .skip(1)
                .limit(FIELDS)
                .mapToLong(Long::parseLong)
                .toArray();
        if (!firstLine.startsWith("cpu ") || ticks.length < FIELDS) {
            throw new IllegalArgumentException("this line does not have the times of all CPUs: " + firstLine);
        }
        long total = 0;
        for (long each : ticks) {
            total += each;
        }
        return new CpuTime(ticks[FIELDS - 1], ticks[IDLE] + ticks[IO_WAIT], total);
    }

    /** The share of the time since {@code earlier} that was withheld, from 0 to 1. */
    public double withheldSince(CpuTime earlier) {
        long passed = total - earlier.total;
        return passed == 0 ? 0 : (double) (withheld - earlier.withheld) / passed;
    }

    /** The share of the time since {@code earlier} that was idle, from 0 to 1. */
    public double idleSince(CpuTime earlier) {
        long passed = total - earlier.total;
        return passed == 0 ? 0 : (double) (idle - earlier.idle) / passed;
    }
}
