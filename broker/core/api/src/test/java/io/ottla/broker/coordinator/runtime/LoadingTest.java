package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.coordinator.runtime.Diary.Command;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a coordinator loads its state from the log. The coordinator is a {@link Diary}, which stores a word under
 * each name.
 */
class LoadingTest {

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aRestartedCoordinatorHasItsStateBack(Compression compression) {
        DiaryBroker diaries = DiaryBroker.on(SimulatedBroker.start(2), compression);
        diaries.topicId = diaries.broker.createTopic(Diary.Kind.TOPIC, 1);
        for (int i = 0; i < 50; i++) {
            diaries.ask(new Command.Write("day " + i % 20, "word " + i));
        }
        diaries.ask(new Command.Erase("day 7"));

        DiaryBroker again = diaries.restart();

        assertThat(again.diary().words).isEqualTo(diaries.diary().words).hasSize(19);
    }

    @Test
    void aLogOfSeveralSegmentsIsReadCompletely() {
        DiaryBroker diaries = DiaryBroker.start("segment.bytes", "1048576");
        for (int i = 0; i < 100; i++) {
            diaries.ask(new Command.Write("day " + i, "w".repeat(30_000)));
        }

        DiaryBroker again = diaries.restart();

        assertThat(again.diary().words).isEqualTo(diaries.diary().words).hasSize(100);
    }

    @Test
    void requestsAreRefusedWhileTheLogIsLoading() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.broker.elect(diaries.topicId, 0, 2);
        diaries.broker.electWithoutSettling(diaries.topicId, 0, SimulatedBroker.NODE_ID);
        diaries.broker.runKeeper();
        diaries.broker.turnShards();
        DiaryBroker.Answer early = diaries.send(new Command.Read("monday"));
        diaries.broker.turnShards();

        assertThat(early).hasToString("COORDINATOR_LOAD_IN_PROGRESS");
        diaries.broker.settle();
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
    }

    /** The next leader may lack uncommitted records, and clients must not see the coordinator's state go back. */
    @Test
    void answersWaitUntilTheLoadedRecordsAreCommitted() {
        SimulatedBroker broker = SimulatedBroker.start(1);
        DiaryBroker diaries = DiaryBroker.on(broker, Compression.NONE);
        ReplicatedTopic topic = new ReplicatedTopic(broker, Diary.Kind.TOPIC, 1, 1, 2);
        diaries.send(new Command.Write("monday", "rain"));
        broker.settle();
        topic.elect(2);
        topic.elect(SimulatedBroker.NODE_ID);

        DiaryBroker.Answer answer = diaries.send(new Command.Read("monday"));
        broker.settle();
        assertThat(answer).hasToString("waits");

        topic.fetch(ReplicatedTopic.TWO, 1, 2);
        assertThat(answer).hasToString("rain");
    }

    /** Clients cannot send heartbeats while the broker still opens its other logs, so no session may expire then. */
    @Test
    void timersStartWhenClientsAreLetIn() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write(Diary.PATIENCE_MS, "30000"));
        DiaryBroker again = diaries.restartWithoutCoordinators();
        again.broker.advance(60_000);

        assertThat(again.ask(new Command.Read(Diary.PATIENCE_ENDED))).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");
        again.coordinators.begin();
        again.broker.settle();
        again.broker.advance(29_000);

        assertThat(again.ask(new Command.Read(Diary.PATIENCE_ENDED))).isEqualTo("nothing");
        again.broker.advance(2_000);
        assertThat(again.ask(new Command.Read(Diary.PATIENCE_ENDED))).startsWith("rang at");
    }

    @Test
    void recordsOfUnknownTypesAreSkipped() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        ByteBuffer unknownType =
                ByteBuffer.allocate(4).putShort((short) 999).putShort((short) 1).flip();
        append(diaries, new BatchBuilder().append(1, unknownType, ByteBuffer.allocate(3)), AppendOrigin.COORDINATOR);

        DiaryBroker again = diaries.restart();

        assertThat(again.ask(new Command.Read("monday"))).isEqualTo("rain");
    }

    /** The checksum is right, so the record is no accident of the disk. */
    @Test
    void aRecordThatCannotBeDecodedStopsTheCoordinator() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        EncodedRecord record =
                EncodedRecord.of(Diary.written("monday", "hail").record().orElseThrow());
        append(
                diaries,
                new BatchBuilder().append(1, record.key(), record.value().limit(5)),
                AppendOrigin.COORDINATOR);

        assertThat(diaries.restart().ask(new Command.Read("monday"))).isEqualTo("NOT_COORDINATOR");
    }

    @Test
    void damagedRecordsAreSkipped() throws IOException {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.ask(new Command.Write("monday", "hail"));
        diaries.ask(new Command.Write("sunday", "snow"));
        damageSecondBatch(diaries);

        DiaryBroker again = diaries.restart();

        assertThat(again.ask(new Command.Read("monday"))).isEqualTo("rain");
        assertThat(again.ask(new Command.Read("sunday"))).isEqualTo("snow");
    }

    /** A skipped record could make a finished transaction look open. */
    @Test
    void damagedRecordsStopACoordinatorThatNeedsThemAll() throws IOException {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.ask(new Command.Write("monday", "hail"));
        damageSecondBatch(diaries);
        diaries.kind.losesRecords = false;

        DiaryBroker again = diaries.restart();

        assertThat(again.ask(new Command.Read("monday"))).isEqualTo("NOT_COORDINATOR");
    }

    /** The sector lies in the header of the first batch, or within the second batch. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1_500})
    void aCoordinatorWaitsAtABadSectorWhichMayPass(int position) throws IOException {
        DiaryBroker diaries = DiaryBroker.start();
        for (String day : List.of("monday", "friday", "sunday")) {
            diaries.ask(new Command.Write(day, "w".repeat(1_000)));
        }
        Path segment =
                diaries.broker.partition(Diary.Kind.TOPIC, 0).log().activeFile().path();
        diaries.broker.stop();
        diaries.broker.disk.breakSector(segment, position);

        DiaryBroker again = diaries.restart();
        again.broker.advance(5_000);
        assertThat(again.ask(new Command.Read("sunday"))).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");

        again.broker.disk.healSectors(segment);
        again.broker.advance(5_000);
        assertThat(again.diary().words).hasSize(3);
    }

    @Test
    void damagedRecordsAreAlsoSkippedAfterAReadError() throws IOException {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.ask(new Command.Write("monday", "hail"));
        diaries.ask(new Command.Write("sunday", "snow"));
        diaries.ask(new Command.Write("friday", "wind"));
        Path segment =
                diaries.broker.partition(Diary.Kind.TOPIC, 0).log().activeFile().path();
        damageSecondBatch(diaries);
        diaries.broker.disk.breakSector(segment, 0);
        DiaryBroker again = diaries.restart();
        again.broker.advance(5_000);

        again.broker.disk.healSectors(segment);
        again.broker.advance(5_000);

        assertThat(again.ask(new Command.Read("monday"))).isEqualTo("rain");
        assertThat(again.ask(new Command.Read("sunday"))).isEqualTo("snow");
    }

    /** Flips a bit near the end of the second batch. All batches must have the same size. */
    private static void damageSecondBatch(DiaryBroker diaries) throws IOException {
        Path folder = diaries.broker.partition(Diary.Kind.TOPIC, 0).log().folder();
        long bytes = diaries.largestBatchBytes();
        diaries.broker.stop();
        diaries.broker.disk.flipBit(folder.resolve("00000000000000000000.log"), (2 * bytes - 2) * 8);
    }

    @Test
    void onlyCommittedTransactionsAreApplied() {
        DiaryBroker diaries = DiaryBroker.start();
        transaction(diaries, 7, "monday", "rain");
        transaction(diaries, 8, "tuesday", "snow");
        transaction(diaries, 9, "wednesday", "fog");
        end(diaries, 7, true);
        end(diaries, 8, false);

        DiaryBroker again = diaries.restart();

        assertThat(again.diary().words).containsOnlyKeys("monday");
        assertThat(again.diary().pending).containsOnlyKeys(9L);
    }

    @Test
    void theMachineGetsTheClusterImageBeforeItsFirstCommand() {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.broker.createTopic("another", 1);
        diaries.broker.elect(diaries.topicId, 0, 2);
        diaries.broker.elect(diaries.topicId, 0, SimulatedBroker.NODE_ID);
        diaries.broker.createTopic("a third", 1);

        assertThat(diaries.diary().seen)
                .startsWith("2 topics at first", "loaded")
                .endsWith("3 topics");
    }

    private static void transaction(DiaryBroker diaries, long producerId, String name, String word) {
        EncodedRecord record =
                EncodedRecord.of(Diary.written(name, word).record().orElseThrow());
        append(
                diaries,
                new BatchBuilder()
                        .producer(producerId, (short) 0, 0)
                        .transactional()
                        .append(1, record.key(), record.value()),
                AppendOrigin.REPLICATION);
    }

    private static void end(DiaryBroker diaries, long producerId, boolean commit) {
        TransactionMarker marker = new TransactionMarker(commit, 0);
        append(
                diaries,
                new BatchBuilder()
                        .producer(producerId, (short) 0, -1)
                        .transactional()
                        .control()
                        .append(1, marker.key(), marker.value()),
                AppendOrigin.REPLICATION);
    }

    private static void append(DiaryBroker diaries, BatchBuilder batch, AppendOrigin origin) {
        Partition partition = diaries.broker.partition(Diary.Kind.TOPIC, 0);
        long offset = partition.log().logEndOffset();
        ByteBuffer bytes = batch.build();
        // The header has the base offset at position 0, and the leader epoch at 12.
        bytes.putLong(0, offset);
        bytes.putInt(12, 0);
        partition.log().stage(bytes, new AppendRequest(origin, 0, 1_000_000));
        partition.log().write();
        assertThat(partition.log().logEndOffset()).isEqualTo(offset + 1);
    }

    @Test
    void withOtherReplicasACoordinatorWaitsAtDamageUntilTheLossIsAccepted() throws IOException {
        DiaryBroker diaries = DiaryBroker.on(SimulatedBroker.start(1), Compression.NONE);
        ReplicatedTopic topic = new ReplicatedTopic(diaries.broker, Diary.Kind.TOPIC, 1, 1);
        diaries.ask(new Command.Write("monday", "rain"));
        diaries.ask(new Command.Write("monday", "hail"));
        topic.elect(2);
        PartitionLog log = topic.partition().log();
        diaries.broker.disk.flipBit(log.folder().resolve("00000000000000000000.log"), (log.sizeBytes() - 2) * 8);
        topic.leadAgain();
        diaries.broker.advance(40_000);
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");
        var wiring =
                diaries.broker.service.partitions().wiringOf(topic.partition().name());
        OffsetRange damage = log.health().damage().getFirst();
        wiring.shard().send(turn -> wiring.coldReads().skipBy((partition, range, offset) -> range.equals(damage)));

        diaries.broker.advance(2_000);
        assertThat(diaries.ask(new Command.Read("monday"))).isEqualTo("rain");
    }
}
