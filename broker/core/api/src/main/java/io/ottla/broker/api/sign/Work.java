package io.ottla.broker.api.sign;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.job.JobReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Background work of a broker on one log, or the sum of several. It travels as a sign.
 *
 * @param kind the word of a {@link JobKind}, or {@link #CATCH_UP}
 * @param partition the first of the logs
 * @param waitsFor the reason of the first log; empty if the work runs
 */
public record Work(String kind, TopicPartition partition, long logs, long doneBytes, long totalBytes, String waitsFor) {
    /** A replica that is out of sync copies from its leader. */
    public static final String CATCH_UP = "catch-up";

    private static final int ROWS_MAX = 4;
    private static final Pattern DETAIL = Pattern.compile("(\\S+) (\\d{1,18}) (\\d{1,18}) (.*)");

    public static Work of(JobReport job) {
        return new Work(job.kind().word(), job.partition(), 1, job.doneBytes(), job.totalBytes(), job.waitsFor());
    }

    /** Empty for any other sign. */
    public static Optional<Work> in(Sign sign) {
        Matcher words = DETAIL.matcher(sign.detail());
        return sign.partition()
                .filter(any -> sign.type() == Sign.Type.WORK && words.matches())
                .map(partition -> new Work(
                        words.group(1),
                        partition,
                        sign.amount(),
                        Long.parseLong(words.group(2)),
                        Long.parseLong(words.group(3)),
                        words.group(4)));
    }

    public Sign toSign() {
        return new Sign(
                Sign.Type.WORK,
                Optional.of(partition),
                logs,
                kind + " " + doneBytes + " " + totalBytes + " " + waitsFor);
    }

    /**
     * Keeps a few rows for the running work of each kind, and as many for the work that is held up. The last row has the
     * sum of the rest. Work that only waits for its turn gets a single row.
     */
    public static List<Work> bounded(List<Work> all) {
        Map<List<?>, List<Work>> groups = new LinkedHashMap<>();
        for (Work work : all) {
            List<Work> rows =
                    groups.computeIfAbsent(List.of(work.kind, work.runs(), work.isQueued()), key -> new ArrayList<>());
            rows.add(
                    rows.size() < (work.isQueued() ? 1 : ROWS_MAX)
                            ? work
                            : rows.removeLast().plus(work));
        }
        return groups.values().stream().flatMap(List::stream).toList();
    }

    private Work plus(Work other) {
        return new Work(
                kind,
                partition,
                logs + other.logs,
                doneBytes + other.doneBytes,
                totalBytes + other.totalBytes,
                waitsFor);
    }

    public boolean runs() {
        return waitsFor.isEmpty();
    }

    private boolean isQueued() {
        return waitsFor.equals(DiskJob.ITS_TURN);
    }

    public boolean is(JobKind other) {
        return kind.equals(other.word());
    }

    /** The most room that the work may take in files that do not count as logs. */
    public long bytesBesideLogs() {
        return is(JobKind.REPAIR) || is(JobKind.COMPACTION) ? doneBytes : 0;
    }
}
