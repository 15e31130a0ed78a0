package io.ottla.controller.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares {@link SortedPartitions} with a {@link TreeSet}, at sizes that need many runs. */
final class SortedPartitionsTest {
    private final Random random = new Random(1);

    private TopicPartition any() {
        return new TopicPartition("topic-" + random.nextInt(8), random.nextInt(300));
    }

    @Test
    void aSetHasTheSamePartitionsAsItsModel() {
        TreeSet<TopicPartition> model = new TreeSet<>();
        SortedPartitions set = SortedPartitions.EMPTY;
        for (int step = 0; step < 20_000; step++) {
            TopicPartition partition = any();
            int kind = random.nextInt(400);
            if (kind == 0) {
                set = set.minusTopic(partition.topic());
                model.removeIf(other -> other.topic().equals(partition.topic()));
            } else if (kind < 100) {
                set = set.minus(partition);
                model.remove(partition);
            } else {
                set = set.plus(partition);
                model.add(partition);
            }
            assertThat(set.size()).isEqualTo(model.size());
            if (step % 20 == 0) {
                TopicPartition last = any();
                assertThat(set.all()).isEqualTo(List.copyOf(model));
                assertThat(set.after(last, 100))
                        .isEqualTo(
                                model.tailSet(last, false).stream().limit(100).toList());
            }
        }
    }

    @Test
    void equalityDoesNotDependOnTheOrderOfChanges() {
        SortedPartitions up = SortedPartitions.EMPTY;
        SortedPartitions down = SortedPartitions.EMPTY;
        for (int id = 0; id < 500; id++) {
            up = up.plus(new TopicPartition("t", id));
            down = down.plus(new TopicPartition("t", 499 - id));
        }

        assertThat(up).isEqualTo(down);
        assertThat(up.minus(new TopicPartition("t", 1))).isNotEqualTo(down.minus(new TopicPartition("t", 2)));
    }
}
