package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TieredTopicsTest {
    private static final Uuid ID = new Uuid(7, 7);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final MetadataFolder folder = new MetadataFolder(Path.of("/data"));

    @Test
    void anOlderSnapshotMayBeUnreadable() throws IOException {
        Path older = snapshot(9, "false");
        snapshot(10, "true");
        disk.inject((operation, path) ->
                path.equals(older) ? Optional.of(new IOException("Input/output error")) : Optional.empty());

        assertThat(TieredTopics.in(disk, folder.dataFolder())).isEqualTo(Map.of(ID, "orders"));
    }

    private Path snapshot(long offset, String isTiered) throws IOException {
        TopicRecord topic = new TopicRecord().name("orders").topicId(ID);
        ConfigRecord config = new ConfigRecord()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName("orders")
                .name("remote.storage.enable")
                .value(isTiered);
        Path path = folder.snapshot(new OffsetAndEpoch(offset, 1));
        disk.createFolders(folder.log());
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.write(
                    0,
                    MetadataBatches.atomic(List.of(new VersionedRecord(topic, 0), new VersionedRecord(config, 0)), 1));
        }
        return path;
    }
}
