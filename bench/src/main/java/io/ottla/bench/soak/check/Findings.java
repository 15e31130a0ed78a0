package io.ottla.bench.soak.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Counts the anomalies, and keeps the first of each kind. One defect can cause millions. */
public final class Findings {
    private static final int KEPT_OF_EACH_KIND = 10;

    private final Map<Anomaly.Kind, Long> counts = new EnumMap<>(Anomaly.Kind.class);
    private final List<Anomaly> examples = new ArrayList<>();

    /** @param lines the lines that show it; 0 stands for an event that did not happen */
    void add(Anomaly.Kind kind, String text, long... lines) {
        if (counts.merge(kind, 1L, Long::sum) <= KEPT_OF_EACH_KIND) {
            examples.add(new Anomaly(
                    kind,
                    text,
                    LongStream.of(lines)
                            .filter(line -> line > 0)
                            .distinct()
                            .sorted()
                            .boxed()
                            .toList()));
        }
    }

    public Map<Anomaly.Kind, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    public List<Anomaly> examples() {
        return List.copyOf(examples);
    }
}
