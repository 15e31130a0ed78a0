package io.ottla.broker.cli.balance;

import io.ottla.controller.balance.Move;
import java.util.List;
import java.util.Optional;

/** Counts the copied bytes, and estimates the time left from the rate since the first report. */
final class Progress {
    private static final long INTERVAL_MS = 5_000;

    private final List<List<Move>> steps;
    private final long totalBytes;
    private int endedSteps;
    private long endedBytes;
    private Optional<Sample> first = Optional.empty();
    private long dueMs = Long.MIN_VALUE;

    private record Sample(long bytes, long atMs) {}

    Progress(List<List<Move>> steps) {
        this.steps = steps;
        this.totalBytes = steps.stream().mapToLong(Move::bytesToCopy).sum();
    }

    boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    void endStep() {
        endedBytes += Move.bytesToCopy(steps.get(endedSteps++));
    }

    /** @param stepBytes the bytes that the present step has copied */
    String report(long stepBytes, long nowMs) {
        Sample now = new Sample(endedBytes + stepBytes, nowMs);
        String outlook = first.map(start -> stepBytes < Move.bytesToCopy(steps.get(endedSteps))
                        ? timeLeft(start, now)
                        : ", catching up with new records")
                .orElse("");
        first = first.or(() -> Optional.of(now));
        dueMs = nowMs + INTERVAL_MS;
        return "Step " + (endedSteps + 1) + " of " + steps.size() + ": " + PlanReport.size(now.bytes()) + " of "
                + PlanReport.size(totalBytes) + " copied" + outlook + ".";
    }

    private String timeLeft(Sample start, Sample now) {
        if (now.bytes() <= start.bytes()) {
            return "";
        }
        double bytesPerSecond = 1000.0 * (now.bytes() - start.bytes()) / (now.atMs() - start.atMs());
        long seconds = (long) Math.ceil((totalBytes - now.bytes()) / bytesPerSecond);
        return ", about " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min") + " left";
    }
}
