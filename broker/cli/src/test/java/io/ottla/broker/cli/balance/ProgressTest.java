package io.ottla.broker.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.balance.Move;
import io.ottla.storage.TopicPartition;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void theTimeLeftIgnoresBytesFromBeforeTheFirstReport() {
        List<Move> one = List.of(new Move(new TopicPartition("one", 0), List.of(1), List.of(2, 3), 5_000_000));
        Progress progress = new Progress(List.of(one.getFirst(), one.getFirst()));
        assertThat(progress.report(one, 7_000_000, 0)).isEqualTo("0 of 2 partitions done, 7.0 MB of 20.0 MB copied.");
        progress.end(one);
        assertThat(progress.report(one, 2_000_000, 5_000))
                .isEqualTo("1 of 2 partitions done, 12.0 MB of 20.0 MB copied, about 8 s left.");
        assertThat(progress.report(one, 10_000_000, 10_000)).endsWith("catching up with new records.");
    }

    @Test
    void smallCopiesShowTheTimeLeftUntilTheyStall() {
        List<Move> one = List.of(new Move(new TopicPartition("one", 0), List.of(1), List.of(2), 1_000));
        Progress progress = new Progress(Collections.nCopies(10, one.getFirst()));
        progress.report(one, 1_000, 0);
        progress.end(one);
        assertThat(progress.report(one, 1_000, 5_000)).endsWith("about 40 s left.");
        assertThat(progress.report(one, 1_000, 10_000)).endsWith("catching up with new records.");
    }
}
