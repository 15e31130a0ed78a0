package io.ottla.bench.soak.check;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Sampled;
import io.ottla.bench.soak.history.Gauge;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the rule for growth, on a sample for each minute. */
class GrowthTest {
    private static final long MINUTE_MS = 60_000;

    private static Script run(long minutes, Gauge gauge, boolean isJudged, LongUnaryOperator atMinute) {
        Script script = new Script();
        script.add(new Began(1, minutes * MINUTE_MS, 0));
        for (long minute = 0; minute < minutes; minute++) {
            script.add(new Sampled(1, gauge, atMinute.applyAsLong(minute), isJudged));
            script.add(new Sampled(2, Gauge.OPEN_FILES, 100, true));
            script.pass(MINUTE_MS);
        }
        return script;
    }

    private static Script heap(LongUnaryOperator kibAtMinute) {
        return run(120, Gauge.HEAP_KIB, true, kibAtMinute);
    }

    @Test
    void aSlowLeakIsGrowth() {
        heap(minute -> 20_000 + 50 * minute).assertOnly(Kind.GROWTH);
    }

    @Test
    void aLeakHidesBehindNoSawtooth() {
        heap(minute -> 20_000 + 100 * minute + 5_000 * (minute % 5)).assertOnly(Kind.GROWTH);
    }

    @Test
    void theFirstHalfMayGrow() {
        heap(minute -> 1_000 * Math.min(minute, 60)).assertClean();
    }

    @Test
    void peaksAreNoGrowth() {
        heap(minute -> minute > 110 ? 90_000 : 20_000 + 5_000 * (minute % 2 == 0 && minute % 3 == 0 ? 1 : 0))
                .assertClean();
    }

    @Test
    void aRiseHasToExceedFivePercent() {
        heap(minute -> minute < 90 ? 100_000 : 105_000).assertClean();
        heap(minute -> minute < 90 ? 100_000 : 105_001).assertOnly(Kind.GROWTH);
    }

    @Test
    void aRiseHasToExceedTheNoiseOfItsGauge() {
        run(120, Gauge.THREADS, true, minute -> minute < 90 ? 30 : 38).assertClean();
        run(120, Gauge.THREADS, true, minute -> minute < 90 ? 30 : 39).assertOnly(Kind.GROWTH);
    }

    @Test
    void idleThreadsThatEndAndReturnAreNoGrowth() {
        run(120, Gauge.THREADS, true, minute -> minute < 90 && minute % 3 > 0 ? 54 : 85)
                .assertClean();
    }

    @Test
    void aLeakOfThreadsHidesBehindNoIdlePool() {
        run(120, Gauge.THREADS, true, minute -> minute / 3 + (minute >= 90 && minute % 3 > 0 ? 54 : 85))
                .assertOnly(Kind.GROWTH);
    }

    @Test
    void shortRunsAndRestartedNodesAreNotJudged() {
        run(19, Gauge.THREADS, true, minute -> 10 * minute).assertClean();
        run(120, Gauge.THREADS, false, minute -> 10 * minute).assertClean();
        run(20, Gauge.THREADS, true, minute -> 10 * minute).assertOnly(Kind.GROWTH);
    }

    @Test
    void aLongRunWithoutLateSamplesFails() {
        Script script = new Script();
        script.add(new Began(1, 120 * MINUTE_MS, 0));
        script.add(new Sampled(1, Gauge.HEAP_KIB, 20_000, true));
        script.assertOnly(Kind.NO_WORK);
    }

    @Test
    void aLongRunWithoutSamplesOfTheSteadyNodeFails() {
        Script script = new Script();
        script.add(new Began(1, 120 * MINUTE_MS, 0));
        script.add(new Sampled(1, Gauge.HEAP_KIB, 20_000, false));

        script.assertOnly(Kind.NO_WORK);
    }

    /** A metric or a folder with another name reads as 0. */
    @Test
    void aGaugeThatMeasuresNothingFails() {
        run(120, Gauge.THREADS, true, minute -> 0).assertOnly(Kind.NO_WORK);
    }
}
