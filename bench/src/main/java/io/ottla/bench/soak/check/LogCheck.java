package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.OldRecordsChanged;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Reached;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Starts;
import java.util.HashMap;
import java.util.Map;

/** Each reader gets the owed records in the order of their offsets, until they expire. Each writer's order is kept. */
final class LogCheck implements Check {
    /** A record gets its timestamp by the time of day, while the history has a steady clock. */
    static final long CLOCKS_DIFFER_MS = 1_000;

    private record Reader(String client, String log) {}

    private record Position(long offset, long line) {}

    private final Facts facts;
    private final Findings findings;
    private final Map<Reader, Position> positions = new HashMap<>();
    private final Map<String, Long> starts = new HashMap<>();

    LogCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        Event event = entry.event();
        if (event instanceof Positioned at) {
            positions.put(new Reader(at.client(), at.log()), new Position(at.offset(), entry.line()));
        } else if (event instanceof Read read) {
            Reader reader = new Reader(read.client(), read.log());
            for (int i = 0; i < read.offsets().size(); i++) {
                long offset = read.offsets().get(i);
                advance(reader, offset, offset + 1, entry.line());
                Write known = facts.log(read.log()).get(offset);
                if (known != null
                        && known.isOwed()
                        && known.sent.id() != read.ids().get(i)) {
                    known.reportMissing(findings, "was replaced", entry.line());
                }
            }
        } else if (event instanceof Reached end) {
            advance(new Reader(end.client(), end.log()), end.offset(), end.offset(), entry.line());
        } else if (event instanceof Starts start) {
            checkStart(start, entry);
        } else if (event instanceof OldRecordsChanged changed) {
            findings.add(
                    Anomaly.Kind.LOST_WRITE, "the old records of " + changed.log() + " have changed", entry.line());
        }
    }

    private void advance(Reader reader, long offset, long next, long line) {
        Position before = positions.put(reader, new Position(next, line));
        if (offset < before.offset()) {
            String text = "%s went from offset %d of %s back to %d"
                    .formatted(reader.client(), before.offset(), reader.log(), offset);
            findings.add(Anomaly.Kind.OFFSET_GOES_BACK, text, before.line(), line);
        }
        facts.owed(reader.log(), before.offset(), offset)
                .forEach(write -> write.reportMissing(findings, "was passed over by " + reader.client(), line));
    }

    private void checkStart(Starts start, Entry entry) {
        long checked = starts.getOrDefault(start.log(), 0L);
        long retentionMs = facts.settings(start.log()).retentionMs();
        facts.owed(start.log(), checked, start.offset())
                .filter(write -> entry.timeMs() - write.sentMs + CLOCKS_DIFFER_MS < retentionMs)
                .forEach(write -> write.reportMissing(findings, "was deleted before its time", entry.line()));
        starts.put(start.log(), Math.max(checked, start.offset()));
    }

    @Override
    public void finish() {
        facts.logNames().stream().sorted().forEach(this::checkOrder);
        if (facts.drainedLine() == 0) {
            return;
        }
        for (Write write : facts.writes()) {
            if (write.isOwed()
                    && write.readLine == 0
                    && !facts.settings(write.sent.log()).isCompacted()) {
                write.reportMissing(findings, "was never read", facts.drainedLine());
            }
        }
    }

    private void checkOrder(String log) {
        Map<String, Write> latest = new HashMap<>();
        for (Write write : facts.log(log).values()) {
            Write before = latest.put(write.sent.client(), write);
            if (before != null && before.sent.id() > write.sent.id()) {
                findings.add(
                        Anomaly.Kind.REORDERED_WRITE,
                        write + " was sent before " + before,
                        write.sentLine,
                        write.placedLine,
                        before.sentLine,
                        before.placedLine);
            }
        }
    }
}
