package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event.BackupFailed;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Restored;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A restored log has the records that were owed at its point's time; a compacted one has the last of each key.
 * {@link Facts} checks their offsets and bytes, as for any reader.
 */
final class BackupCheck implements Check {
    private static final long STEP_MS = 100;

    private final Facts facts;
    private final Findings findings;

    /** The first line of each step of time. */
    private final NavigableMap<Long, Long> lines = new TreeMap<>();

    /** The time of day at which the history's clock was 0. */
    private long originEpochMs;

    BackupCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        lines.putIfAbsent(entry.timeMs() / STEP_MS, entry.line());
        if (entry.event() instanceof Began began) {
            originEpochMs = began.epochMs() - entry.timeMs();
        } else if (entry.event() instanceof BackupFailed failure) {
            findings.add(Anomaly.Kind.BAD_BACKUP, failure.reason(), entry.line());
        } else if (entry.event() instanceof Restored restored) {
            check(restored, entry.line());
        }
    }

    private void check(Restored restored, long line) {
        long pointMs = restored.pointEpochMs() - originEpochMs;
        long pointLine = lines.ceilingEntry((pointMs - LogCheck.CLOCKS_DIFFER_MS) / STEP_MS)
                .getValue();
        long agedUntilMs = pointMs + restored.agedMs() + LogCheck.CLOCKS_DIFFER_MS;
        Predicate<Write> isServed = facts.settings(restored.log()).isCompacted()
                ? byKey(restored, agedUntilMs)
                : byOffset(restored, agedUntilMs);
        facts.owed(restored.log(), 0, Long.MAX_VALUE)
                .filter(write -> write.owedLine() < pointLine && !isServed.test(write))
                .forEach(write -> findings.add(
                        Anomaly.Kind.BAD_BACKUP,
                        "the point " + Instant.ofEpochMilli(restored.pointEpochMs()) + " lacks " + write,
                        write.sentLine,
                        write.owedLine(),
                        line));
    }

    /** A record is there, or has expired with all before it. */
    private Predicate<Write> byOffset(Restored restored, long agedUntilMs) {
        NavigableSet<Long> offsets = new TreeSet<>(restored.offsets());
        long retentionMs = facts.settings(restored.log()).retentionMs();
        return write -> offsets.contains(write.offset)
                || (offsets.lower(write.offset) == null && agedUntilMs - write.sentMs >= retentionMs);
    }

    /** A key has this record or a later one, or is deleted. The soak never writes a value after a tombstone. */
    private Predicate<Write> byKey(Restored restored, long agedUntilMs) {
        Map<Long, Write> lastOfKeys = new HashMap<>();
        restored.ids().stream()
                .map(facts::write)
                .filter(Objects::nonNull)
                .forEach(write -> lastOfKeys.put(write.sent.key(), write));
        Set<Long> deleted = facts.writes().stream()
                .filter(write ->
                        write.sent.isTombstone() && write.sentMs <= agedUntilMs && write.mayShowAt(Long.MAX_VALUE))
                .map(write -> write.sent.key())
                .collect(Collectors.toSet());
        return write -> {
            Write last = lastOfKeys.get(write.sent.key());
            return (last == null || last.sent.isTombstone())
                    ? deleted.contains(write.sent.key())
                    : last.offset >= write.offset;
        };
    }
}
