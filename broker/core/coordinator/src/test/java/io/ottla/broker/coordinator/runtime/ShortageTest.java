package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a coordinator that is short of disk space or in-sync replicas. It refuses new decisions, but keeps its state.
 * It still answers reads that depend only on written records. The coordinator's state machine is a {@link Diary}, which
 * stores a word under each name.
 */
class ShortageTest {
    private static final int FILLER_BYTES = 30_000;

    @Test
    void coordinatorsMayUseSpaceThatClientsMayNot() {
        DiaryBroker diaries = DiaryBroker.start();
        assertThat(diaries.ask(new Command.Write("filler", "w".repeat(FILLER_BYTES))))
                .hasSize(FILLER_BYTES);
        // While between 1/128 and 1/32 of the disk is free, coordinators may write and clients may not.
        diaries.broker.leaveRoomFor(FILLER_BYTES / 64);
        diaries.broker.advance(2_000);

        assertThat(diaries.broker.partition(Diary.Kind.TOPIC, 0).log().space().admits(1, diaries.broker.nowMs()))
                .isFalse();
        assertThat(diaries.ask(new Command.Write("monday", "rain"))).isEqualTo("rain");
    }

    @Test
    void aFullDiskRefusesDecisionsButNotReads() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        DiaryBroker.Answer parked = diaries.send(new Command.Wait("door"));
        Diary machine = diaries.diary();
        diaries.broker.leaveRoomFor(10);
        diaries.broker.advance(2_000);

        assertThat(diaries.ask(new Command.Write("monday", "sun"))).isEqualTo("COORDINATOR_NOT_AVAILABLE");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");

        diaries.broker.leaveRoomFor(1L << 30);
        diaries.broker.advance(2_000);
        assertThat(diaries.ask(new Command.Call("door", "come in"))).isEqualTo("called");
        assertThat(parked).hasToString("come in");
        assertThat(diaries.diary()).isSameAs(machine);
    }

    @Test
    void tooFewReplicasRefuseDecisionsButNotReads() {
        DiaryBroker diaries = DiaryBroker.start("min.insync.replicas", "2");
        diaries.ask(new Command.Write("monday", "rain"));
        Diary machine = diaries.diary();
        replicate(diaries, List.of(SimulatedBroker.NODE_ID));

        assertThat(diaries.ask(new Command.Write("monday", "sun"))).isEqualTo("COORDINATOR_NOT_AVAILABLE");
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");

        replicate(diaries, List.of(SimulatedBroker.NODE_ID, 2));
        assertThat(diaries.send(new Command.Write("monday", "fog"))).hasToString("waits");
        assertThat(diaries.diary()).isSameAs(machine);
    }

    private static void replicate(DiaryBroker diaries, List<Integer> inSync) {
        diaries.broker.apply(new PartitionChangeRecord()
                .topicId(diaries.topicId)
                .partitionId(0)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2))
                .isr(inSync));
        diaries.broker.publishWithoutSettling();
        diaries.broker.settle();
    }

    @Test
    void aTimerIsTriedAgainAfterAFullDisk() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.SetTimer("alarm", diaries.broker.nowMs() + 5_000));
        diaries.broker.leaveRoomFor(10);
        diaries.broker.advance(20_000);
        assertThat(diaries.ask(new Command.Read("alarm"))).isEqualTo("nothing");

        diaries.broker.leaveRoomFor(1L << 30);
        diaries.broker.advance(20_000);
        assertThat(diaries.ask(new Command.Read("alarm"))).startsWith("rang at");
    }

    /**
     * The disk reports free space but refuses the write. The coordinator has already applied the decision to its state.
     * So it must keep the records, and write them later.
     */
    @Test
    void recordsOfAppliedDecisionsAreWrittenWhenTheDiskRecovers() {
        DiaryBroker diaries = DiaryBroker.start("max.message.bytes", "1000");
        Diary machine = diaries.diary();
        diaries.refuseRecords();
        DiaryBroker.Answer first = diaries.send(new Command.Write("monday", "1" + "w".repeat(600)));
        DiaryBroker.Answer second = diaries.send(new Command.Write("monday", "2" + "w".repeat(600)));
        diaries.broker.settle();

        assertThat(List.of(first, second))
                .extracting(Object::toString)
                .containsExactly("COORDINATOR_NOT_AVAILABLE", "COORDINATOR_NOT_AVAILABLE");
        assertThat(diaries.ask(new Command.Write("monday", "3"))).isEqualTo("COORDINATOR_NOT_AVAILABLE");
        assertThat(diaries.ask(new Command.Read("monday")))
                .as("a read that depends on unwritten records")
                .isEqualTo("COORDINATOR_NOT_AVAILABLE");

        diaries.broker.advance(10_000);
        diaries.broker.disk.heal();
        diaries.broker.advance(2_000);

        assertThat(diaries.ask(new Command.Read("monday"))).startsWith("2");
        assertThat(diaries.diary()).isSameAs(machine);
        assertThat(diaries.batches()).containsExactly(1, 1);
        assertThat(diaries.restart().diary().words).isEqualTo(machine.words);
    }
}
