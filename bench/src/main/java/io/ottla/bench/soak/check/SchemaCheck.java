package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import java.util.HashMap;
import java.util.Map;

/** An id of the registry stands for one schema for ever, and each node knows it once it is confirmed. */
final class SchemaCheck implements Check {
    private final Findings findings;
    private final Map<Long, Entry> firstById = new HashMap<>();

    SchemaCheck(Findings findings) {
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        if (entry.event() instanceof Event.SchemaSeen seen) {
            Entry first = firstById.computeIfAbsent(seen.id(), any -> entry);
            if (!first.event().equals(seen)) {
                String text =
                        "the id " + seen.id() + (seen.schema() == Event.NONE ? " is unknown" : " has another schema");
                findings.add(Anomaly.Kind.SCHEMA_CHANGED, text, first.line(), entry.line());
            }
        }
    }
}
