package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.batch.Compression;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log of a coordinator in an old cluster may begin with messages of the formats v0 and v1. */
class LegacyLoadingTest {
    @ParameterizedTest
    @CsvSource({"0, none", "0, snappy", "1, none", "1, gzip"})
    void legacyMessagesAreLoaded(byte magic, String compression) throws IOException {
        DiaryBroker diaries = DiaryBroker.start();
        diaries.ask(new Diary.Command.Write("monday", "rain"));
        diaries.ask(new Diary.Command.Write("tuesday", "sun"));
        diaries.ask(new Diary.Command.Erase("monday"));
        SimulatedBroker broker = diaries.broker;
        Path file = broker.partition(Diary.Kind.TOPIC, 0).log().folder().resolve("00000000000000000000.log");
        SimulatedDisk left = broker.disk.afterKill();
        List<SimpleRecord> records = new ArrayList<>();
        MemoryRecords.readableRecords(AtomicFile.read(left, file).orElseThrow())
                .records()
                .forEach(record -> records.add(new SimpleRecord(record)));
        var codec = org.apache.kafka.common.compress.Compression.of(compression).build();
        AtomicFile.replace(
                left,
                file,
                MemoryRecords.withRecords(magic, codec, records.toArray(SimpleRecord[]::new))
                        .buffer());

        DiaryBroker again = DiaryBroker.on(broker.startAgain(left), Compression.NONE);
        again.broker.settle();

        assertThat(again.diary().words).hasSize(1).isEqualTo(diaries.diary().words);
    }
}
