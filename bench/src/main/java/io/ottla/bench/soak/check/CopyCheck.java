package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Copying;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An application that commits its offsets in its transactions copies each record once, and in order. A missing or second
 * copy shows that the offsets and the records of a transaction have ended differently.
 */
final class CopyCheck implements Check {
    private final Facts facts;
    private final Findings findings;
    private final List<Copying> duties = new ArrayList<>();

    CopyCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        if (entry.event() instanceof Copying duty) {
            duties.add(duty);
        }
    }

    @Override
    public void finish() {
        duties.forEach(this::check);
    }

    private void check(Copying duty) {
        Map<Write, Write> copies = new HashMap<>();
        Write previous = null;
        for (Write copy : facts.log(duty.to()).values()) {
            if (copy.readLine > 0) {
                checkCopy(copy, copies.putIfAbsent(facts.write(copy.sent.source()), copy), previous);
                previous = copy;
            }
        }
        if (facts.drainedLine() > 0) {
            facts.owed(duty.from(), 0, Long.MAX_VALUE)
                    .filter(source -> !source.isReportedMissing && !copies.containsKey(source))
                    .forEach(source -> findings.add(
                            Anomaly.Kind.LOST_WRITE,
                            source + " has no copy in " + duty.to(),
                            source.sentLine,
                            source.placedLine,
                            facts.drainedLine()));
        }
    }

    private void checkCopy(Write copy, Write twin, Write previous) {
        Write source = facts.write(copy.sent.source());
        if (source == null) {
            findings.add(Anomaly.Kind.UNKNOWN_RECORD, copy + " copies a record that nobody sent", copy.sentLine);
        } else if (!source.mayShowAt(copy.sentLine)) {
            String text = source + " was copied without a commit";
            findings.add(Anomaly.Kind.ABORTED_READ, text, source.sentLine, copy.sentLine);
        } else if (twin != null) {
            String text = source + " has two copies: " + twin + ", and " + copy;
            findings.add(Anomaly.Kind.DOUBLED_WRITE, text, twin.sentLine, twin.readLine, copy.sentLine, copy.readLine);
        } else if (previous != null && source.placedLine > 0 && sourceOffset(previous) > source.offset) {
            String text = copy + " copies an earlier record than " + previous;
            findings.add(Anomaly.Kind.REORDERED_WRITE, text, previous.sentLine, copy.sentLine, copy.readLine);
        }
    }

    private long sourceOffset(Write copy) {
        Write source = facts.write(copy.sent.source());
        return source == null ? Event.NONE : source.offset;
    }
}
