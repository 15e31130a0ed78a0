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
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b"), Set.of(0))).hasMessageContaining("too few brokers");
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "a"), Set.of(0)))
                .hasMessageContaining("has room");
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b"), Set.of(7)))
                .hasMessageContaining("brokers are [0, 1]");
    }

    @Test
    void givingUpARackIsAdvisedOnlyIfTheDrainThenWorks() {
        topic("one", 1, GB, 0, 1);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "b"), Set.of(0)))
                .hasMessageContainingAll("to rack a", "--fewer-racks");
        assertThat(Planner.drain(inRacks("a", "b", "b").withoutRacksOf(Set.of(0)), Set.of(0)))
                .extracting(Move::added)
                .containsExactly(List.of(2));

        topic("wide", 1, 0, 0, 1, 2);
        assertThatThrownBy(() -> Planner.drain(inRacks("a", "b", "b"), Set.of(0)))
                .hasMessageContaining("too few brokers");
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
    void aBrokerSendsTenCopiesAtOnceAndTheNextAsSoonAsOneEnds() {
        topic("one", 25, 0, 0);
        MoveQueue queue = new MoveQueue(Planner.drain(inRacks("a", "a", "a"), Set.of(0)));

        List<Move> first = queue.next();
        assertThat(first).hasSize(10);
        assertThat(queue.next()).isEmpty();

        queue.end(first.subList(3, 4));
        assertThat(queue.next()).hasSize(1).doesNotContainAnyElementsOf(first);
        assertThat(queue.running()).hasSize(10);
    }

    @Test
    void evenBrokersStillSpreadTheirPartitionsOverTheRacks() {
        topic("one", 2, GB, 0, 1, 2);
        topic("two", 2, GB, 3, 4, 5);
        Layout layout = inRacks("a", "a", "b", "b", "c", "c");
        assertThat(layout.crowded()).hasSize(4);

        List<Move> moves = Planner.balance(layout);

        assertThat(Move.replicasToCopy(moves)).isEqualTo(4);
        assertThat(moves)
                .allSatisfy(move -> assertThat(move.to()).map(id -> id / 2).containsExactlyInAnyOrder(0, 1, 2));
    }

    @Test
    void nothingMovesIfNoPlacesAreBetter() {
        topic("one", 1, GB, 0, 1, 2);
        topic("two", 1, GB, 3, 4, 5);

        for (Layout layout : List.of(inRacks("a", "a", "a", "a", "a", "a"), inRacks("a", "a", "b", "b", "b", "a"))) {
            assertThat(layout.crowded()).isEmpty();
            assertThat(Planner.balance(layout)).isEmpty();
        }
    }

    @Test
    void aPartitionThatFitsNoOtherRackStaysCrowded() {
        topic("one", 1, 200 * GB, 0, 1);
        Layout layout = inRacks("a", "a", "b");

        assertThat(layout.after(Planner.balance(layout)).crowded()).hasSize(1);
    }

    @Test
    void aReplicaWithoutARackCrowdsNoRack() {
        topic("one", 4, 0, 0, 1);
        topic("two", 4, 0, 3);
        List<Layout.Broker> brokers =
                inRacks("none", "a", "a", "b").withoutRacksOf(Set.of(0)).brokers();
        Layout layout = new Layout(brokers, partitions);

        assertThat(layout.after(Planner.balance(layout)).crowded()).isEmpty();
    }

    @Test
    void aDrainFillsNoBrokerThatIsDrainedToo() {
        topic("one", 6, 0, 0, 3);
        topic("two", 1, 0, 0, 1);
        Layout layout = inRacks("a", "a", "a", "a", "a");

        assertThat(layout.after(Planner.drain(layout, Set.of(0, 1, 2))).partitions())
                .allSatisfy(each -> assertThat(each.replicas()).containsExactlyInAnyOrder(3, 4));
        assertThatThrownBy(() -> Planner.drain(layout, Set.of(0, 1, 2, 4))).hasMessageEndingWith("add a broker");
    }
}
