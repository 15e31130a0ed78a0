package io.ottla.bench.compare;

import io.ottla.bench.startup.Measurement;
import io.ottla.bench.startup.OneStart;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** Measures the time from the start of a broker on an empty folder to its first record, and its memory when idle. */
final class StartUpStep implements Step {
    private static final Duration IDLE = Duration.ofSeconds(5);

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        Measurement start = new OneStart(IDLE).of(turn.contestant()::create);
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        values.put(Measure.START_MS, start.firstRecordMs());
        values.put(Measure.RESIDENT_MIB, start.idleMib());
        return values;
    }
}
