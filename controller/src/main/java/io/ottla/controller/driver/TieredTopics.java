package io.ottla.controller.driver;

import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Finds the topics with {@code remote.storage.enable=true} in a metadata log, before the log is opened. */
public final class TieredTopics {
    private static final String KEY = "remote.storage.enable";

    private TieredTopics() {}

    /** The names of these topics in the metadata log of {@code dataFolder}, by id. Changes nothing. */
    public static Map<Uuid, String> in(Disk disk, Path dataFolder) throws IOException {
        MetadataFiles files =
                MetadataFiles.in(disk, new MetadataFolder(dataFolder)).fromLatestSnapshot();
        if (!files.contain(KEY)) {
            return Map.of();
        }
        Search search = new Search();
        files.visit(search);
        return search.tiered;
    }

    private static final class Search implements MetadataVisitor {
        private final Map<String, Uuid> ids = new HashMap<>();
        private final Map<Uuid, String> tiered = new HashMap<>();

        @Override
        public void control(ControlType type, ByteBuffer value, long offset) {
            // Control records say nothing about topics.
        }

        @Override
        public void record(VersionedRecord record, long offset) {
            if (record.message() instanceof TopicRecord topic) {
                ids.put(topic.name(), topic.topicId());
                // Repeated records of an earlier topic with this name may have been taken for this topic's.
                tiered.remove(topic.topicId());
            } else if (record.message() instanceof RemoveTopicRecord removal) {
                tiered.remove(removal.topicId());
            } else if (record.message() instanceof ConfigRecord config
                    && config.resourceType() == ConfigResource.Type.TOPIC.id()
                    && config.name().equals(KEY)) {
                configure(config.resourceName(), config.value());
            }
        }

        private void configure(String topic, String value) {
            Uuid id = ids.get(topic);
            if (id != null && value != null && Boolean.parseBoolean(value.trim())) {
                tiered.put(id, topic);
            } else {
                tiered.remove(id);
            }
        }

        @Override
        public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
            // The grouping into batches does not matter here.
        }
    }
}
