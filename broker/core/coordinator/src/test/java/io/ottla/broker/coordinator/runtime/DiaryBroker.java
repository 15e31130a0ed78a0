package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * For tests of the runtime: a simulated broker with {@link Diary} coordinators, which store a word under each name.
 * {@link #start} also creates the coordinators' topic, with one partition. {@link #on} creates no topic.
 */
final class DiaryBroker {
    final SimulatedBroker broker;
    final Diary.Kind kind;
    final Coordinators<Diary.Command, Diary.Event, String> coordinators;
    Uuid topicId;

    /** The replies to one command, as text; {@code waits} while there is none. */
    static final class Answer implements CoordinatorReply<String> {
        final List<String> given = new ArrayList<>();

        @Override
        public void reply(String response) {
            given.add(response);
        }

        @Override
        public void reject(ErrorCode error) {
            given.add(error.name());
        }

        @Override
        public String toString() {
            return given.isEmpty() ? "waits" : String.join(" and ", given);
        }
    }

    private DiaryBroker(SimulatedBroker broker, Compression compression) {
        this.broker = broker;
        this.kind = new Diary.Kind(compression);
        this.coordinators = new Coordinators<>(kind, broker.service);
        broker.follow(coordinators::clusterChanged);
    }

    static DiaryBroker start(String... topicConfigs) {
        DiaryBroker diaries = on(SimulatedBroker.start(2), Compression.NONE);
        diaries.topicId = diaries.broker.createTopic(Diary.Kind.TOPIC, 1, topicConfigs);
        return diaries;
    }

    static DiaryBroker on(SimulatedBroker broker, Compression compression) {
        DiaryBroker diaries = new DiaryBroker(broker, compression);
        diaries.coordinators.begin();
        return diaries;
    }

    /** Stops the broker cleanly and starts it again on the same disk. */
    DiaryBroker restart() {
        DiaryBroker again = restartWithoutCoordinators();
        again.coordinators.begin();
        again.broker.settle();
        return again;
    }

    /** Like {@link #restart}, but does not call {@link Coordinators#begin}. So no coordinator starts. */
    DiaryBroker restartWithoutCoordinators() {
        broker.stop();
        DiaryBroker again = new DiaryBroker(broker.startAgain(broker.disk), kind.compression);
        again.topicId = topicId;
        again.kind.losesRecords = kind.losesRecords;
        again.broker.settle();
        return again;
    }

    Answer send(Diary.Command command) {
        Answer answer = new Answer();
        coordinators.send("any key", command, answer);
        return answer;
    }

    String ask(Diary.Command command) {
        Answer answer = send(command);
        broker.settle();
        return answer.toString();
    }

    Diary diary() {
        return kind.machines.get(0);
    }

    /** Makes the disk refuse the coordinators' records, although it reports free space. */
    void refuseRecords() {
        Path folder = broker.partition(Diary.Kind.TOPIC, 0).log().folder();
        broker.disk.inject((operation, path) -> operation == Operation.WRITE && path.startsWith(folder)
                ? Optional.of(new DiskFullException("Disk quota exceeded", null))
                : Optional.empty());
    }

    /** The number of records in each batch of the log. */
    List<Integer> batches() {
        return ofBatches(RecordBatch::recordCount);
    }

    int largestBatchBytes() {
        return Collections.max(ofBatches(RecordBatch::sizeInBytes));
    }

    private List<Integer> ofBatches(ToIntFunction<RecordBatch> figure) {
        var log = broker.partition(Diary.Kind.TOPIC, 0).log();
        LogSlice slice = (LogSlice) log.read(log.logStartOffset(), 1 << 24, AtLeast.ONE_BATCH, log.logEndOffset());
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        try {
            slice.copyTo(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            slice.release();
        }
        List<Integer> figures = new ArrayList<>();
        BatchCursor cursor = new BatchCursor(bytes.flip());
        while (cursor.advance()) {
            figures.add(figure.applyAsInt(cursor.batch()));
        }
        return figures;
    }
}
