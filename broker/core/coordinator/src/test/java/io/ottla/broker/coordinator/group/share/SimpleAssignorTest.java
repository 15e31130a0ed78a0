package io.ottla.broker.coordinator.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the assignment of a share group is complete, even and sticky. */
class SimpleAssignorTest {
    private static final Uuid JOBS = new Uuid(1, 1);
    private static final Uuid MAILS = new Uuid(2, 2);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13})
    void seatsStayEvenWhileMembersComeAndGo(int partitions) {
        Random random = new Random(partitions);
        Map<String, PartitionSet> targets = new TreeMap<>(Map.of("first", PartitionSet.EMPTY));
        for (int step = 0; step < 80; step++) {
            targets.compute("member-" + random.nextInt(20), (id, former) -> former == null ? PartitionSet.EMPTY : null);
            targets = assign(targets, partitions);

            var sizes = targets.values().stream().mapToInt(PartitionSet::size).summaryStatistics();
            assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
            int[] members = new int[partitions];
            targets.values().forEach(target -> target.forEach((topic, partition) -> members[partition]++));
            assertThat(members).containsOnly(Math.ceilDiv(targets.size(), partitions));
            assertThat(assign(targets, partitions)).isEqualTo(targets);
        }
    }

    @Test
    void aNewMemberTakesOnlyWhatOthersHaveTooMuch() {
        var former = new TreeMap<>(Map.of("a", PartitionSet.EMPTY, "b", of(JOBS, 2, 3), "c", of(JOBS, 0, 1)));

        assertThat(assign(former, 4)).isEqualTo(Map.of("a", of(JOBS, 1), "b", of(JOBS, 2, 3), "c", of(JOBS, 0)));
    }

    @Test
    void eachTopicGoesToItsSubscribers() {
        var members = List.of(
                new SimpleAssignor.Member("a", JOBS::equals, of(MAILS, 0)),
                new SimpleAssignor.Member("b", any -> true, PartitionSet.EMPTY));

        assertThat(SimpleAssignor.assign(members, of(JOBS, 0, 1).plus(of(MAILS, 0))))
                .isEqualTo(Map.of("a", of(JOBS, 0), "b", of(JOBS, 1).plus(of(MAILS, 0))));
    }

    private static Map<String, PartitionSet> assign(Map<String, PartitionSet> former, int partitions) {
        List<SimpleAssignor.Member> members = new ArrayList<>();
        former.forEach((id, target) -> members.add(new SimpleAssignor.Member(id, any -> true, target)));
        return SimpleAssignor.assign(
                members, of(JOBS, IntStream.range(0, partitions).toArray()));
    }

    private static PartitionSet of(Uuid topic, int... partitions) {
        return new PartitionSet.Builder()
                .addAll(topic, IntStream.of(partitions).boxed().toList())
                .build();
    }
}
