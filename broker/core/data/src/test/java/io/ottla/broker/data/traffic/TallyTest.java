package io.ottla.broker.data.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TallyTest {
    private static final int CAPACITY = 64;

    @Test
    void largeSourcesAreFoundEvenIfTheyComeLate() {
        Random random = new Random(1);
        Tally<Integer> tally = new Tally<>(CAPACITY);
        Map<Integer, Volume> truth = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            int source = i < 5_000 ? random.nextInt(CAPACITY) : i;
            if (i >= 10_000 && i % 3 == 0) {
                source = i % 300 == 0 ? -2 : -1;
            }
            Volume volume = new Volume(1, source == -2 ? 20_000 : random.nextInt(100));
            tally.add(source, volume);
            truth.merge(source, volume, Volume::plus);
        }

        Map<Integer, Volume> sums = tally.sums();
        Volume errorMax = tally.total().times(4.0 / CAPACITY);
        assertThat(sums).hasSizeLessThanOrEqualTo(CAPACITY).containsKeys(-1, -2);
        assertThat(truth.entrySet()).allMatch(real -> {
            Volume sum = sums.getOrDefault(real.getKey(), Volume.NONE);
            return sum.minus(real.getValue()).equals(Volume.NONE)
                    && real.getValue().minus(sum.plus(errorMax)).equals(Volume.NONE);
        });
    }
}
