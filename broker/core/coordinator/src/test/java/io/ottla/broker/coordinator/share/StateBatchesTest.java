package io.ottla.broker.coordinator.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the combining of batches with a model that keeps each offset by itself. */
class StateBatchesTest {
    private static final Comparator<StateBatch> FURTHER =
            Comparator.comparingInt(StateBatch::deliveryCount).thenComparingInt(StateBatch::deliveryState);

    @Test
    @Seeded(400)
    void eachRecordKeepsItsHighestCountAndThenItsHighestState(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            List<StateBatch> written = new ArrayList<>();
            List<StateBatch> stored = List.of();
            for (long start = -1; start < 30; start += random.nextInt(4)) {
                List<StateBatch> write = Stream.generate(() -> anyBatch(random))
                        .limit(random.nextInt(5))
                        .toList();
                written.addAll(write);

                stored = StateBatches.merge(stored, StateBatches.tidy(write, start), start);

                assertThat(stored).isEqualTo(byModel(written, start));
            }
        });
    }

    /** Some batches end before they begin. */
    private static StateBatch anyBatch(Random random) {
        int first = random.nextInt(60);
        return new StateBatch(
                first, first + random.nextLong(-2, 9), (byte) (2 * random.nextInt(3)), (short) random.nextInt(1, 3));
    }

    private static List<StateBatch> byModel(List<StateBatch> written, long start) {
        Map<Long, StateBatch> byOffset = new TreeMap<>();
        for (StateBatch batch : written) {
            for (long offset = Math.max(start, batch.firstOffset()); offset <= batch.lastOffset(); offset++) {
                byOffset.merge(offset, batch, BinaryOperator.maxBy(FURTHER));
            }
        }
        List<StateBatch> runs = new ArrayList<>();
        byOffset.forEach((offset, state) -> {
            StateBatch before = byOffset.get(offset - 1);
            long first = before != null && FURTHER.compare(before, state) == 0
                    ? runs.removeLast().firstOffset()
                    : offset;
            runs.add(new StateBatch(first, offset, state.deliveryState(), state.deliveryCount()));
        });
        return runs;
    }

    @Test
    void aBatchMayEndAtTheHighestOffset() {
        List<StateBatch> all = List.of(new StateBatch(0, Long.MAX_VALUE, (byte) 2, (short) 1));

        assertThat(StateBatches.merge(all, all, 0)).isEqualTo(all);
    }
}
