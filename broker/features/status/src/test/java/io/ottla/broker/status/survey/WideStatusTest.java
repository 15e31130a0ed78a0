package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.rule.Facts;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.rule.StopCheck;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A status and a check for a stop read each partition's replicas equally often, however many brokers there are. */
class WideStatusTest {
    private static final int PARTITIONS_A_BROKER = 100;

    private long reads;

    private final class Counted extends AbstractList<Integer> {
        private final List<Integer> ids;

        Counted(List<Integer> ids) {
            this.ids = ids;
        }

        @Override
        public Integer get(int index) {
            reads++;
            return ids.get(index);
        }

        @Override
        public int size() {
            return ids.size();
        }
    }

    /** Rack r0 is down, except for the broker 3 if the rack is not to count as one fault. */
    private long readsForEachPartition(int brokers, boolean isWholeRack) {
        Facts facts = new Facts()
                .inRacks(IntStream.rangeClosed(1, brokers)
                        .mapToObj(id -> "r" + id % 3)
                        .toArray(String[]::new));
        IntPredicate isDown = id -> id % 3 == 0 && (isWholeRack || id != 3);
        IntStream.rangeClosed(1, brokers).filter(isDown).forEach(id -> facts.broker(id, Presence.DOWN));
        for (int index = 0; index < brokers * PARTITIONS_A_BROKER; index++) {
            List<Integer> replicas = IntStream.range(index, index + 3)
                    .mapToObj(place -> 1 + place % brokers)
                    .toList();
            facts.topic(
                    "t" + index,
                    new Counted(replicas),
                    replicas.stream().filter(id -> !isDown.test(id)).toList(),
                    2);
        }
        ClusterState state = facts.state();
        reads = 0;

        CatchUps catchUps = new CatchUps(state.topics(), new StoredLogs());
        state.brokers().forEach(catchUps::of);
        assertThat(Status.of(state).problems()).isNotEmpty();
        assertThat(StopCheck.of(state, new StopCheck.Nodes(List.of(), List.of("r1")), Set.of())
                        .obstacles())
                .isNotEmpty();
        return reads / state.topics().size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tenTimesTheBrokersTakeNoMoreReadsOfAPartition(boolean isWholeRack) {
        assertThat(readsForEachPartition(120, isWholeRack)).isLessThan(readsForEachPartition(12, isWholeRack) * 3 / 2);
    }
}
