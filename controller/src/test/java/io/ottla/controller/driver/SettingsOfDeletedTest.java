package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds the last settings of deleted topics in a metadata log whose only segment begins at offset 100. */
class SettingsOfDeletedTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final String KEY = "ottla.bin.enable";
    private static final TopicRecord CREATION = new TopicRecord().name("orders").topicId(ID);
    private static final RemoveTopicRecord DELETION = new RemoveTopicRecord().topicId(ID);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final MetadataFolder folder = new MetadataFolder(Path.of("/data"));
    private final Path segment = folder.log().resolve("00000000000000000100.log");

    /** A node writes a snapshot each hour, and keeps those of a week. */
    @Test
    void furtherSnapshotsCauseNoFurtherReadsOfTheLog() throws IOException {
        snapshot(100, CREATION);
        write(segment, 100, setting("false"), DELETION);
        snapshot(102);
        int readsWithTwo = readsOfLog();
        for (int offset = 103; offset < 268; offset++) {
            snapshot(offset);
        }

        assertThat(readsOfLog()).isEqualTo(readsWithTwo);
        assertThat(find()).isEqualTo(Map.of(ID, Map.of(KEY, "false")));
    }

    @Test
    void aSnapshotFromBeforeTheStartOfTheLogIsIgnored() throws IOException {
        snapshot(50, CREATION, setting("false"));
        snapshot(100, CREATION, setting("true"));
        write(segment, 100, DELETION);
        snapshot(101);

        assertThat(find()).isEqualTo(Map.of(ID, Map.of(KEY, "true")));
    }

    @Test
    void theNextSnapshotReplacesOneThatLacksTheTopic() throws IOException {
        snapshot(100);
        snapshot(101, CREATION, setting("false"));
        write(segment, 100, setting("false"), DELETION);
        snapshot(102);

        assertThat(find()).isEqualTo(Map.of(ID, Map.of(KEY, "false")));
    }

    private Map<Uuid, Map<String, String>> find() throws IOException {
        return StoredMetadata.settingsOfDeleted(disk, folder.dataFolder(), Long.MAX_VALUE);
    }

    private int readsOfLog() throws IOException {
        var reads = new AtomicInteger();
        disk.inject((operation, path) -> {
            reads.addAndGet(operation == SimulatedDisk.Operation.READ && path.equals(segment) ? 1 : 0);
            return Optional.empty();
        });
        find();
        return reads.get();
    }

    private static ConfigRecord setting(String value) {
        return new ConfigRecord()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName("orders")
                .name(KEY)
                .value(value);
    }

    private void snapshot(long endOffset, ApiMessage... records) throws IOException {
        write(folder.snapshot(new OffsetAndEpoch(endOffset, 1)), 0, records);
    }

    private void write(Path path, long baseOffset, ApiMessage... records) throws IOException {
        List<VersionedRecord> batch =
                Stream.of(records).map(record -> new VersionedRecord(record, 0)).toList();
        disk.createFolders(folder.log());
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            if (!batch.isEmpty()) {
                ByteBuffer bytes = MetadataBatches.atomic(batch, 1);
                file.write(0, bytes.putLong(bytes.position(), baseOffset));
            }
        }
    }
}
