package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Drained;
import io.ottla.bench.soak.history.Event.Scanned;
import io.ottla.bench.soak.history.Event.Sent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A scan of a compacted log has the last owed record of each key. After a tombstone, it may also lack the key. */
final class KeyCheck implements Check {
    /** Longer than any outage. A scan ends at the last stable offset, so a hanging transaction would hide all after it. */
    private static final long SCANNED_WITHIN_MS = 300_000;

    /** The keys of one log. */
    private static final class Keys {
        /** The records that were sent so far and may be committed, the oldest first. */
        final Map<Long, List<Write>> writes = new HashMap<>();

        /** The keys that a scan may have to contain. Deleted keys leave, so that a scan's cost follows its size. */
        final Set<Long> live = new TreeSet<>();

        /** The end of the latest scan. */
        long end;
    }

    private final Facts facts;
    private final Findings findings;
    private final Map<String, Keys> logs = new HashMap<>();
    private final Set<Write> defiedTombstones = new HashSet<>();
    private final Set<Write> unreached = new HashSet<>();

    KeyCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        if (entry.event() instanceof Sent sent
                && sent.key() != Event.NONE
                && facts.settings(sent.log()).isCompacted()) {
            Write write = facts.write(sent.id());
            if (write.mayShowAt(Long.MAX_VALUE)) {
                Keys keys = keys(sent.log());
                keys.writes
                        .computeIfAbsent(sent.key(), unused -> new ArrayList<>())
                        .add(write);
                keys.live.add(sent.key());
            }
        } else if (entry.event() instanceof Scanned scan) {
            check(scan, entry.line());
            keys(scan.log()).end = scan.end();
            checkEnd(scan.log(), entry);
        } else if (entry.event() instanceof Drained) {
            logs.keySet().stream().sorted().forEach(log -> checkEnd(log, entry));
        }
    }

    private void checkEnd(String log, Entry entry) {
        Map.Entry<Long, Write> next = facts.log(log).ceilingEntry(keys(log).end);
        if (next != null
                && entry.timeMs() - next.getValue().sentMs > SCANNED_WITHIN_MS
                && unreached.add(next.getValue())) {
            String text = "the scans do not reach " + next.getValue();
            findings.add(Anomaly.Kind.NO_PROGRESS, text, next.getValue().placedLine, entry.line());
        }
    }

    private Keys keys(String log) {
        return logs.computeIfAbsent(log, unused -> new Keys());
    }

    private void check(Scanned scan, long line) {
        Keys keys = keys(scan.log());
        Map<Long, Write> found = new TreeMap<>();
        scan.ids().stream()
                .map(facts::write)
                .filter(write -> write != null && keys.writes.containsKey(write.sent.key()))
                .forEach(write -> found.put(write.sent.key(), write));
        Set<Long> due = new TreeSet<>(keys.live);
        due.addAll(found.keySet());
        for (long key : due) {
            // Any later record, even one without an answer, may have replaced the owed ones.
            Write last = keys.writes.get(key).getLast();
            if (last.isOwed() && last.placedLine > 0 && last.offset < scan.end()) {
                checkKey(last, found.get(key), line);
                if (last.sent.isTombstone()) {
                    keys.live.remove(key);
                }
            }
        }
    }

    private void checkKey(Write last, Write found, long line) {
        if (found != null && found.offset >= last.offset) {
            return;
        }
        if (!last.sent.isTombstone()) {
            last.reportMissing(findings, "is missing as the last of key " + last.sent.key(), line);
        } else if (found != null && !found.sent.isTombstone() && defiedTombstones.add(last)) {
            String text = "key " + last.sent.key() + " has " + found + ", after its tombstone, " + last;
            findings.add(Anomaly.Kind.DELETED_KEY_RETURNS, text, found.sentLine, last.sentLine, last.placedLine, line);
        }
    }
}
