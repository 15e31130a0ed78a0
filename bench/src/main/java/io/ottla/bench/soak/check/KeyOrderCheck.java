package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A share group that keeps each key's order gets a record only after it has accepted the one before with that key. */
final class KeyOrderCheck implements Check {
    private record Place(String group, String log, long offset) {}

    private final Facts facts;
    private final Findings findings;
    private final Set<String> groups = new HashSet<>();
    private final Set<Place> accepted = new HashSet<>();
    /** For each log, the record before each offset with the same key. */
    private final Map<String, Map<Long, Write>> predecessors = new HashMap<>();

    KeyOrderCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        Event event = entry.event();
        if (event instanceof Event.KeepsOrder ordered) {
            groups.add(ordered.group());
        } else if (event instanceof Event.Accepting attempt && groups.contains(attempt.group())) {
            attempt.offsets().forEach(offset -> accepted.add(new Place(attempt.group(), attempt.log(), offset)));
        } else if (event instanceof Event.Delivered delivery && groups.contains(delivery.group())) {
            check(delivery, entry.line());
        }
    }

    private void check(Event.Delivered delivery, long line) {
        for (long offset : delivery.offsets()) {
            Write before = predecessors
                    .computeIfAbsent(delivery.log(), this::predecessorsIn)
                    .get(offset);
            if (before != null && !accepted.contains(new Place(delivery.group(), delivery.log(), before.offset))) {
                String text = delivery.client() + " got offset " + offset + " before anybody accepted " + before;
                findings.add(Anomaly.Kind.KEY_OUT_OF_ORDER, text, before.sentLine, line);
            }
        }
    }

    private Map<Long, Write> predecessorsIn(String log) {
        Map<Long, Write> lastOfKey = new HashMap<>();
        Map<Long, Write> found = new HashMap<>();
        facts.owed(log, 0, Long.MAX_VALUE)
                .filter(write -> write.sent.key() != Event.NONE)
                .forEach(write -> found.put(write.offset, lastOfKey.put(write.sent.key(), write)));
        return found;
    }
}
