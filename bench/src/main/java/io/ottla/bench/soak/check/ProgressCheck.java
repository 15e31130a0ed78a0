package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Calm;
import io.ottla.bench.soak.history.Event.Counted;
import io.ottla.bench.soak.history.Event.Died;
import io.ottla.bench.soak.history.Event.GaveUp;
import io.ottla.bench.soak.history.Event.Progressed;
import io.ottla.bench.soak.history.Event.Started;
import io.ottla.bench.soak.history.Event.Struck;
import java.util.Map;
import java.util.TreeMap;

/** After the faults end, the cluster heals and each application goes on. Each feature works at least once in a run. */
final class ProgressCheck implements Check {
    private final Facts facts;
    private final Findings findings;

    /** The line of each application's start or last progress. */
    private final Map<String, Long> lastSigns = new TreeMap<>();

    private long calmLine;
    private long lastLine;
    private boolean hasGivenUp;

    ProgressCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        Event event = entry.event();
        lastLine = entry.line();
        if (event instanceof Started started) {
            lastSigns.put(started.application(), lastLine);
        } else if (event instanceof Progressed progress) {
            lastSigns.put(progress.application(), lastLine);
        } else if (event instanceof Calm) {
            calmLine = lastLine;
        } else if (event instanceof Struck) {
            endCalm();
        } else if (event instanceof GaveUp gaveUp) {
            hasGivenUp = true;
            findings.add(Anomaly.Kind.NO_PROGRESS, gaveUp.reason(), calmLine, lastLine);
        } else if (event instanceof Died died) {
            findings.add(Anomaly.Kind.NODE_DIED, "node " + died.node() + " has ended by itself", lastLine);
        } else if (event instanceof Counted counted && counted.isRequired() && counted.count() == 0) {
            findings.add(Anomaly.Kind.NO_WORK, "the run had no " + counted.work(), lastLine);
        }
    }

    private void endCalm() {
        lastSigns.forEach((application, line) -> {
            if (line < calmLine) {
                String text = application + " made no progress after the faults";
                findings.add(Anomaly.Kind.NO_PROGRESS, text, line, calmLine, lastLine);
            }
        });
        calmLine = 0;
    }

    @Override
    public void finish() {
        endCalm();
        if (facts.drainedLine() == 0 && !hasGivenUp) {
            findings.add(
                    Anomaly.Kind.NO_PROGRESS, "the history ends before the logs were read to their ends", lastLine);
        }
    }
}
