package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.SlowDisks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests that exceptions in a coordinator's state machine damage neither its state nor the broker. The machine is a
 * {@link Diary}, which stores a word under each name.
 */
class MachineFailureTest {
    private final DiaryBroker diaries = DiaryBroker.start();

    @Test
    void aDecisionThatThrowsChangesNothing() {
        diaries.ask(new Command.Write("monday", "rain"));
        Diary before = diaries.diary();

        assertThat(diaries.ask(new Command.BreakDown())).isEqualTo("UNKNOWN_SERVER_ERROR");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
        assertThat(diaries.diary()).isSameAs(before);
    }

    /** An uncaught {@link StackOverflowError} would end the shard, and the broker with it. */
    @Test
    void aDecisionThatOverflowsTheStackIsRefused() {
        assertThat(diaries.ask(new Command.ExhaustStack())).isEqualTo("UNKNOWN_SERVER_ERROR");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("nothing");
    }

    @Test
    void aMachineThatFailsToApplyItsDecisionIsReplaced() {
        diaries.ask(new Command.Write("monday", "rain"));
        Diary before = diaries.diary();

        assertThat(diaries.ask(new Command.DecideOnNonsense())).isEqualTo("UNKNOWN_SERVER_ERROR");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
        assertThat(diaries.diary()).isNotSameAs(before);
    }

    @Test
    void theReplacementKnowsTheRecordsThatWaitedForASlowDisk() {
        List<Runnable> writes = new ArrayList<>();
        DiskWork writers = (task, done) -> writes.add(() -> DiskWork.run(task, done));
        AtomicLong clockMs = new AtomicLong();
        new SlowDisks(diaries.broker.shards, () -> clockMs.addAndGet(1_000), dir -> writers)
                .watch(diaries.broker.service.partitions());
        diaries.ask(new Command.Write("monday", "rain"));
        assertThat(diaries.ask(new Command.Write("monday", "sun"))).isEqualTo("waits");

        diaries.ask(new Command.DecideOnNonsense());
        writes.forEach(Runnable::run);

        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("sun");
    }
}
