package io.ottla.broker.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.balance.Move;
import io.ottla.storage.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void theTimeLeftIgnoresBytesFromBeforeTheFirstReport() {
        List<Move> step = List.of(new Move(new TopicPartition("one", 0), List.of(1), List.of(2, 3), 5_000_000));
        Progress progress = new Progress(List.of(step, step));
        assertThat(progress.report(7_000_000, 0)).isEqualTo("Step 1 of 2: 7.0 MB of 20.0 MB copied.");
        progress.endStep();
        assertThat(progress.report(2_000_000, 5_000))
                .isEqualTo("Step 2 of 2: 12.0 MB of 20.0 MB copied, about 8 s left.");
        assertThat(progress.report(10_000_000, 10_000)).endsWith("catching up with new records.");
    }
}
