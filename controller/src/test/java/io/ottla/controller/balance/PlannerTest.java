package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final long GB = 1_000_000_000;

    private final List<Layout.Partition> partitions = new ArrayList<>();

    private void topic(String name, int count, long bytes, Integer... replicas) {
        for (int index = 0; index < count; index++) {
            partitions.add(new Layout.Partition(new TopicPartition(name, index), List.of(replicas), bytes));
        }
    }

    private Layout inRacks(String... racks) {
        return new Layout(
                IntStream.range(0, racks.length)
                        .mapToObj(id -> new Layout.Broker(id, Optional.of(racks[id]), 100 * GB))
                        .toList(),
                partitions);
    }

    @Test
    void aBrokerInANewRackGetsItsShareOfEachTopic() {
        topic("one", 4, 0, 0);
        topic("two", 4, 1000, 0);
        assertThat(Planner.balance(inRacks("a", "b")))
                .extracting(move -> move.partition().topic())
                .containsExactly("one", "one", "two", "two");
    }

    @Test
    void unevenBytesAreSwapped() {
        topic("large", 2, 10 * GB, 0);
        topic("small", 2, 0, 1);
        assertThat(Planner.balance(inRacks("a", "a"))).extracting(Move::to).containsExactly(List.of(1), List.of(0));
    }

    @Test
    void leadersAreHandedOnAlongAChain() {
        topic("one", 2, 200 * GB, 0, 1);
        topic("two", 1, 200 * GB, 1, 2);
        assertThat(Planner.balance(inRacks("a", "a", "a")))
                .extracting(Move::to)
                .containsExactly(List.of(1, 0), List.of(2, 1));
    }

    @Test
    void aRefusedDrainNamesItsReason() {
        topic("one", 1, 200 * GB, 0, 1);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b"), 0)).hasMessageContaining("too few brokers");
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "a"), 0)).hasMessageContaining("has room");
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b"), 7)).hasMessageContaining("brokers are [0, 1]");
    }

    @Test
    void givingUpARackIsAdvisedOnlyIfTheDrainThenWorks() {
        topic("one", 1, GB, 0, 1);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "b"), 0))
                .hasMessageContainingAll("to rack a", "unregister");

        topic("single", 1, 0, 0);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "b"), 0))
                .hasMessageContaining("ottla balance --replicas 2")
                .hasMessageNotContaining("unregister");

        topic("wide", 1, 0, 0, 1, 2);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "b"), 0)).hasMessageContaining("too few brokers");
    }

    @Test
    void tooFewBrokersAreCounted() {
        topic("one", 1, 0, 0);
        assertThatThrownBy(() -> Planner.raise(inRacks("a", "b"), Set.of("one"), 4))
                .hasMessageEndingWith("add 2 brokers");
    }

    @Test
    void addedReplicasGoToOtherRacks() {
        topic("one", 2, 0, 0);
        topic("two", 2, 0, 0);
        assertThat(Planner.raise(inRacks("a", "a", "b"), Set.of("one"), 2))
                .extracting(Move::added)
                .containsExactly(List.of(2), List.of(2));
    }

    @Test
    void aStepTakesTenPartitionsFromABroker() {
        topic("one", 25, 0, 0);
        assertThat(Steps.of(Planner.drain(inRacks("a", "a", "a"), 0)))
                .extracting(List::size)
                .containsExactly(10, 10, 5);
    }
}
