package io.ottla.broker.cli.balance;

import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.controller.balance.Move;
import java.util.List;
import java.util.Optional;

/** Counts the copied bytes, and estimates the time left from the rate since the first report. */
final class Progress {
    private static final long LINE_EVERY_MS = 5_000;
    /** Each report asks the brokers for the sizes of the copies. */
    private static final long BAR_EVERY_MS = 1_000;

    private final int totalMoves;
    private final long totalBytes;
    private int endedMoves;
    private long endedBytes;
    private long reportedBytes;
    private Optional<Sample> first = Optional.empty();
    private long dueMs = Long.MIN_VALUE;

    private record Sample(long bytes, long atMs) {}

    Progress(List<Move> moves) {
        this.totalMoves = moves.size();
        this.totalBytes = Move.bytesToCopy(moves);
    }

    boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    void end(List<Move> moves) {
        endedMoves += moves.size();
        endedBytes += Move.bytesToCopy(moves);
    }

    /** @param copiedBytes the bytes that the running moves have copied */
    String report(List<Move> running, long copiedBytes, long nowMs) {
        dueMs = nowMs + LINE_EVERY_MS;
        String outlook = measure(running, copiedBytes, nowMs);
        return partitions() + " done, " + bytes() + " copied" + outlook + ".";
    }

    /** Like {@link #report}, with the most useful words first, since a narrow terminal truncates the text. */
    void draw(ProgressBar bar, List<Move> running, long copiedBytes, long nowMs) {
        dueMs = nowMs + BAR_EVERY_MS;
        String outlook = measure(running, copiedBytes, nowMs);
        // The moves count too, so that the bar advances for empty partitions, and is not full before the last move
        // ends.
        bar.show(reportedBytes + endedMoves, totalBytes + totalMoves, () -> bytes() + outlook + "; " + partitions());
    }

    private String partitions() {
        return endedMoves + " of " + totalMoves + " partitions";
    }

    private String bytes() {
        return PlanReport.size(reportedBytes) + " of " + PlanReport.size(totalBytes);
    }

    /** Notes the copied bytes, and returns the words on the time left. */
    private String measure(List<Move> running, long copiedBytes, long nowMs) {
        Sample now = new Sample(endedBytes + copiedBytes, nowMs);
        // Small copies have their planned bytes at almost every look. That is news only if nothing else goes on.
        boolean isCatchingUp =
                copiedBytes >= Move.bytesToCopy(running) && (now.bytes() == reportedBytes || now.bytes() >= totalBytes);
        String outlook = first.map(start -> isCatchingUp ? ", catching up with new records" : timeLeft(start, now))
                .orElse("");
        reportedBytes = now.bytes();
        first = first.or(() -> Optional.of(now));
        return outlook;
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
