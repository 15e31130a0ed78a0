package io.ottla.bench.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.soak.check.Anomaly.Kind;
import io.ottla.bench.soak.history.Event.Calm;
import io.ottla.bench.soak.history.Event.Counted;
import io.ottla.bench.soak.history.Event.Died;
import io.ottla.bench.soak.history.Event.GaveUp;
import io.ottla.bench.soak.history.Event.Progressed;
import io.ottla.bench.soak.history.Event.Started;
import io.ottla.bench.soak.history.Event.Struck;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Plants stalls and idle features in histories. */
class ProgressTest {
    private final Script script = new Script();

    ProgressTest() {
        script.add(new Started("writer"));
        script.add(new Struck("KILL", 1));
        script.add(new Progressed("writer"));
    }

    @Test
    void anApplicationMayStandStillDuringFaults() {
        script.add(new Struck("PAUSE", 2));
        script.add(new Calm());
        script.add(new Progressed("writer"));
        script.add(new Counted("repairs", 0, false));
        script.add(new Counted("uploads", 1, true));
        script.assertClean();
    }

    @Test
    void anApplicationHasToGoOnAfterTheLastFault() {
        script.assertOnly(Kind.NO_PROGRESS, script.lastLine(), script.add(new Calm()));
    }

    @Test
    void anApplicationHasToGoOnBeforeTheNextFault() {
        long calm = script.add(new Calm());
        script.add(new Struck("KILL", 1));
        script.add(new Calm());
        script.add(new Progressed("writer"));
        script.assertOnly(Kind.NO_PROGRESS, calm);
    }

    @Test
    void aClusterThatDoesNotHealFails() {
        script.assertOnly(Kind.NO_PROGRESS, script.add(new GaveUp("waited for a healthy cluster")));
    }

    @Test
    void aNodeThatEndsByItselfFails() {
        script.assertOnly(Kind.NODE_DIED, script.add(new Died(2)));
    }

    @Test
    void aFeatureWithoutWorkFails() {
        script.assertOnly(Kind.NO_WORK, script.add(new Counted("uploads", 0, true)));
    }

    @Test
    void aHistoryThatBreaksOffFailsButLosesNoUnreadRecord() {
        script.write(0);
        assertThat(script.judge().findings().counts()).isEqualTo(Map.of(Kind.NO_PROGRESS, 1L));
    }
}
