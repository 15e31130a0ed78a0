package io.ottla.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.ProducerSnapshot;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EraTest {

    private final ProducerSnapshot snapshot = new ProducerSnapshot(List.of(
            new ProducerSnapshot.Entry(1, (short) 9, 4, 40, 0, 100, 3, -1),
            new ProducerSnapshot.Entry(2, (short) 9, 4, 41, 0, 100, 3, 37)));

    @Test
    void eachRestoreBeginsALaterEra() {
        int first = Era.epochAfter(17, new Random(1));

        assertThat(Era.startOf(first)).isEqualTo(1_000_000);
        assertThat(Era.startOf(Era.epochAfter(first, new Random(1)))).isEqualTo(2_000_000);
    }

    @Test
    void aRestoredLogKeepsOnlyOpenTransactions() {
        assertThat(Era.producersFor(snapshot, 17, 1_000_003).entries())
                .containsExactly(new ProducerSnapshot.Entry(2, (short) 0, -1, -1, 0, 100, 0, 37));
    }

    @Test
    void producersSurviveElections() {
        assertThat(Era.producersFor(snapshot, 1_000_003, 1_000_900)).isEqualTo(snapshot);
    }
}
