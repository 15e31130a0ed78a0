package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.bench.history.Chore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that work on cached records gives no figure. */
class ChoreStepTest {
    private record Idle(long coldBytes) implements Chore {
        @Override
        public Duration run() {
            return Duration.ofSeconds(2);
        }
    }

    @Test
    void aChoreCountsOnlyIfItsBytesCameFromTheDisks() throws Exception {
        List<Long> pids = List.of(ProcessHandle.current().pid());
        assertThat(ChoreStep.run(new Idle(0), pids)).containsEntry(Measure.WORK_S, 2.0);
        assertThatThrownBy(() -> ChoreStep.run(new Idle(1L << 40), pids)).hasMessageContaining("came from the disks");
    }
}
