package io.ottla.broker.coordinator.share;

import static io.ottla.broker.coordinator.share.StateBroker.released;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that a share coordinator keeps its log short, and loses nothing by it. */
class StatePruningTest {
    private final StateBroker stored = StateBroker.withStateTopic();

    private void work(int partition, int writes) {
        stored.initialize(partition, 1, 0);
        for (int start = 1; start <= writes; start++) {
            stored.write(partition, new StateWrite(1, 0, start, 0, List.of()));
        }
    }

    private void passIntervals(int count) {
        for (int i = 0; i < count; i++) {
            stored.broker.advance(StateBroker.CHORE_INTERVAL_MS);
        }
    }

    @Test
    void theLogIsCutAtASnapshotOnlyAfterAWholeInterval() {
        work(0, StateBroker.UPDATES_PER_SNAPSHOT + 1);

        passIntervals(1);
        assertThat(stored.log().logStartOffset()).isZero();

        passIntervals(1);
        assertThat(stored.log().logStartOffset()).isEqualTo(StateBroker.UPDATES_PER_SNAPSHOT + 1);
    }

    @Test
    void anIdleStateDoesNotHoldTheLogAndAnIdleLogComesToRest() {
        work(0, 1);
        work(1, 50);

        passIntervals(5);
        long endOffset = stored.log().logEndOffset();
        assertThat(endOffset - stored.log().logStartOffset()).isLessThanOrEqualTo(4);

        stored.reload();
        passIntervals(5);
        assertThat(stored.log().logEndOffset()).isEqualTo(endOffset);
        assertThat(stored.summary(0)).isEqualTo(new StateSummary(1, 0, 1, 0));
    }

    @Test
    void theStatesOfADeletedTopicGetTombstones() {
        work(0, 0);

        stored.broker.deleteTopic(stored.topicId);

        assertThat(stored.log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void aDeletionThatNoCoordinatorSawIsMadeUpFor() {
        work(0, 0);
        stored.resign();
        stored.broker.deleteTopic(stored.topicId);
        stored.lead();

        passIntervals(4);

        assertThat(stored.log().logStartOffset()).isEqualTo(2);
    }

    @Test
    @Seeded(40)
    void aCutLogHasAllStates(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            StateBroker run = StateBroker.withStateTopic();
            for (int step = 0; step < 200; step++) {
                int partition = Math.min(2, random.nextInt(8));
                switch (random.nextInt(20)) {
                    case 0 -> run.states.delete(run.key(partition), answer -> {});
                    case 1, 2 -> run.initialize(partition, step, 0);
                    case 3, 4, 5 -> run.broker.advance(StateBroker.CHORE_INTERVAL_MS);
                    case 6 -> {
                        List<StateAnswer<ShareState>> before = readAll(run);
                        run.reload();
                        assertThat(readAll(run)).isEqualTo(before);
                    }
                    // These writes share a batch with the next ones.
                    default ->
                        run.states.write(
                                run.key(partition),
                                new StateWrite(step, 0, step / 2, 0, List.of(released(step, step, 1))),
                                answer -> {});
                }
            }
        });
    }

    private static List<StateAnswer<ShareState>> readAll(StateBroker run) {
        return List.of(run.read(0, 0), run.read(1, 0), run.read(2, 0));
    }
}
