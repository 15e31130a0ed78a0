package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans that know the traffic of the partitions. Rates are given in units of 100 kB/s. */
class TrafficPlanTest {
    private static final long UNIT = 100_000;
    private static final long GB = 1_000_000_000;

    private final List<Layout.Partition> partitions = new ArrayList<>();

    private void add(int count, double rate, Integer... replicas) {
        addSized(count, rate, 1, replicas);
    }

    private void addSized(int count, double rate, long bytes, Integer... replicas) {
        for (int added = 0; added < count; added++) {
            partitions.add(new Layout.Partition(
                    new TopicPartition("t", partitions.size()), List.of(replicas), bytes, (long) (rate * UNIT)));
        }
    }

    /** Each of three brokers leads this many partitions, which are on all three. Broker 1 has 70 % of the traffic. */
    private void addSkewed(int each) {
        add(each, 70.0 / each, 1, 2, 3);
        add(each, 15.0 / each, 2, 3, 1);
        add(each, 15.0 / each, 3, 1, 2);
    }

    private Layout on(int brokers) {
        return new Layout(
                IntStream.rangeClosed(1, brokers)
                        .mapToObj(id -> new Layout.Broker(id, Optional.empty(), 1_000 * GB))
                        .toList(),
                partitions);
    }

    private static Layout balanced(Layout layout) {
        Layout after = layout.after(Planner.balance(layout));
        return after.with(LeaderSurplus.toKeep(after));
    }

    private static long highest(Layout layout) {
        return Collections.max(layout.bytesPerSecondByLeader().values());
    }

    private static Map<Integer, Integer> leaders(Layout layout) {
        Map<Integer, Integer> counts = new TreeMap<>();
        layout.partitions().forEach(each -> counts.merge(each.replicas().getFirst(), 1, Integer::sum));
        return counts;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8, 10, 16, 100, 1_000})
    void seventyPercentOnOneOfThreeBrokersEndsBelowFortyWithoutCopies(int partitionsOfEach) {
        addSkewed(partitionsOfEach);

        assertThat(Move.replicasToCopy(Planner.balance(on(3)))).isZero();
        Layout after = balanced(on(3));
        assertThat(highest(after)).isLessThanOrEqualTo(40 * UNIT);
        assertThat(Planner.balance(after)).isEmpty();
    }

    @Test
    void theSurplusKeepsUnevenCountsOnceTheClusterIsIdle() {
        addSkewed(4);
        Layout idle = balanced(on(3)).withoutTraffic();

        assertThat(LeaderSurplus.storedIn(idle).toValue()).isEqualTo("1:-2,2:1,3:1");
        assertThat(Planner.balance(idle)).isEmpty();
        assertThat(Planner.balance(new Layout(on(3).brokers(), idle.partitions())))
                .isNotEmpty();
    }

    @Test
    void idlePartitionsEvenOutTheCountsSoThatNoSurplusIsNeeded() {
        addSkewed(4);
        add(5, 0, 1, 2, 3);
        add(5, 0, 2, 3, 1);
        add(5, 0, 3, 1, 2);
        Layout after = balanced(on(3));

        assertThat(highest(after)).isLessThan(40 * UNIT);
        assertThat(leaders(after).values()).containsOnly(9);
        assertThat(LeaderSurplus.storedIn(after).isEmpty()).isTrue();
    }

    @Test
    void aSurplusDoesNotKeepANewBrokerFromGettingLeaders() {
        addSkewed(4);
        Layout before = balanced(on(3));
        Layout grown =
                new Layout(on(4).brokers(), before.withoutTraffic().partitions()).with(LeaderSurplus.storedIn(before));

        Map<Integer, Integer> counts = leaders(grown.after(Planner.fill(grown, Set.of(4))));

        assertThat(counts.get(4)).isGreaterThanOrEqualTo(2);
        assertThat(counts.getOrDefault(1, 0)).isLessThanOrEqualTo(2);
    }

    @Test
    void anOutdatedSurplusMakesNoCountsUneven() {
        addSkewed(4);
        var outdated = new LeaderSurplus(new TreeMap<>(Map.of(1, -200, 2, 200)));

        assertThat(Planner.balance(on(3).withoutTraffic().with(outdated))).isEmpty();
    }

    @Test
    void aMalformedSurplusCountsAsNone() {
        Map<String, String> configs = Map.of(LeaderSurplus.KEY, "1:x,,2:-3,3:99999999999,4");

        assertThat(IntStream.rangeClosed(1, 4).map(id -> LeaderSurplus.of(id, configs)))
                .containsExactly(0, -3, 0, 0);
    }

    @Test
    void brokersExchangeLeadersWhereNoSingleHandoverHelps() {
        add(2, 22, 1, 2, 3);
        add(2, 14, 2, 3, 1);
        add(2, 14, 3, 1, 2);

        assertThat(highest(balanced(on(3)))).isEqualTo(36 * UNIT);
    }

    @Test
    void trafficPassesThroughABrokerInBetweenWithoutCopies() {
        add(6, 10, 1, 2);
        add(3, 10, 2, 3);
        add(3, 0, 3, 1);
        add(3, 0, 3);

        assertThat(Move.replicasToCopy(Planner.balance(on(3)))).isZero();
        assertThat(highest(balanced(on(3)))).isEqualTo(30 * UNIT);
    }

    @Test
    void singleReplicasAreSwappedSoThatTheirCountsStayEven() {
        add(3, 24, 1);
        add(3, 5, 2);
        add(3, 5, 3);
        Layout after = balanced(on(3));

        assertThat(highest(after)).isEqualTo(34 * UNIT);
        assertThat(leaders(after).values()).containsOnly(3);
    }

    @Test
    void noSwapMakesTheBytesUneven() {
        addSized(2, 40, 10 * GB, 1);
        addSized(1, 0, 20 * GB, 2);
        addSized(1, 0, 0, 2);

        assertThat(Planner.balance(on(2))).isEmpty();
    }

    @Test
    void aHotPartitionStaysAndTheOthersLeaveItsBroker() {
        add(1, 60, 1, 2, 3);
        add(1, 10, 1, 2, 3);
        add(2, 7, 2, 3, 1);
        add(2, 7, 3, 1, 2);

        assertThat(Planner.balance(on(3)))
                .extracting(move -> move.partition().partition())
                .containsExactly(1);
    }

    @Test
    void aDifferenceOfUnderAFifthIsNoise() {
        add(100, 0.39, 1, 2, 3);
        add(100, 0.31, 2, 3, 1);
        add(100, 0.30, 3, 1, 2);

        assertThat(Planner.balance(on(3))).isEmpty();
    }

    @Test
    void aSmallReliefIsNotWorthAMove() {
        add(1, 60, 1, 2, 3);
        add(1, 2, 1, 2, 3);
        add(2, 9.5, 2, 3, 1);
        add(2, 9.5, 3, 1, 2);

        assertThat(Planner.balance(on(3))).isEmpty();
    }

    @Test
    void tinyTrafficIsNoise() {
        add(4, 0.3, 1, 2, 3);
        add(4, 0, 2, 3, 1);
        add(4, 0, 3, 1, 2);

        assertThat(Planner.balance(on(3))).isEmpty();
    }

    @Test
    void evenTrafficOutranksEvenCounts() {
        add(1, 30, 1, 2);
        add(5, 6, 2, 1);

        assertThat(Planner.balance(on(2))).isEmpty();
    }
}
