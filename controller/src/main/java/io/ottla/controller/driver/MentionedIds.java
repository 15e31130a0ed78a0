package io.ottla.controller.driver;

import io.ottla.controller.record.ControlRecords;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.VotersRecord;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ids of topics and data folders in the metadata snapshots and log. A node compares them with the ids in its data
 * folders. For example, if a data folder has a topic that is not mentioned, the metadata log has lost records.
 * Immutable after {@link #read}.
 */
final class MentionedIds implements MetadataVisitor {
    private static final Logger LOG = LoggerFactory.getLogger(MentionedIds.class);

    private final Set<Uuid> topics = new HashSet<>(Set.of(Uuid.METADATA_TOPIC));
    private final Set<Uuid> deletedTopics = new HashSet<>();
    private final Map<Uuid, Integer> leaderEpochs = new HashMap<>();
    private final Map<Integer, Set<Uuid>> voterDirectories = new HashMap<>();
    private final Map<Integer, Set<Uuid>> brokerDirectories = new HashMap<>();

    private MentionedIds() {}

    static MentionedIds read(Disk disk, MetadataFolder folder) throws IOException {
        MentionedIds ids = new MentionedIds();
        MetadataFiles.in(disk, folder).visit(ids);
        return ids;
    }

    /** Like {@link #read}, but finds no ids in a log that cannot be read. */
    static MentionedIds readOrWarn(Disk disk, MetadataFolder folder) {
        try {
            return read(disk, folder);
        } catch (IOException refused) {
            LOG.warn("Cannot find out which topics were deleted: {}", refused.getMessage());
            return new MentionedIds();
        }
    }

    /** The ids of all topics, including deleted ones. */
    Set<Uuid> topics() {
        return topics;
    }

    /** The ids of topics whose deletion is still in the log. */
    Set<Uuid> deletedTopics() {
        return deletedTopics;
    }

    /** For each deleted topic, the highest leader epoch in a full record of a partition. */
    Map<Uuid, Integer> epochsOfDeletedTopics() {
        Map<Uuid, Integer> epochs = new HashMap<>(leaderEpochs);
        epochs.keySet().retainAll(deletedTopics);
        return epochs;
    }

    /** The ids of all dynamic voters, including former ones. */
    Set<Integer> voters() {
        return voterDirectories.keySet();
    }

    /** The ids of a node's data folders. */
    Set<Uuid> directories(int nodeId) {
        Set<Uuid> directories = new HashSet<>(brokerDirectories.getOrDefault(nodeId, Set.of()));
        directories.addAll(voterDirectories.getOrDefault(nodeId, Set.of()));
        directories.removeIf(Uuid::isZero);
        return directories;
    }

    @Override
    public void control(ControlType type, ByteBuffer value, long offset) {
        if (type == ControlType.KRAFT_VOTERS) {
            for (VotersRecord.Voter voter : ControlRecords.readVoters(value).voters()) {
                voterDirectories.put(voter.voterId(), Set.of(voter.voterDirectoryId()));
            }
        }
    }

    @Override
    public void record(VersionedRecord record, long offset) {
        if (record.message() instanceof TopicRecord topic) {
            topics.add(topic.topicId());
        } else if (record.message() instanceof PartitionRecord partition) {
            leaderEpochs.merge(partition.topicId(), partition.leaderEpoch(), Math::max);
        } else if (record.message() instanceof RemoveTopicRecord removal) {
            topics.add(removal.topicId());
            deletedTopics.add(removal.topicId());
        } else if (record.message() instanceof RegisterBrokerRecord broker) {
            brokerDirectories.put(broker.brokerId(), Set.copyOf(broker.logDirs()));
        } else if (record.message() instanceof BrokerRegistrationChangeRecord change
                && !change.logDirs().isEmpty()) {
            brokerDirectories.put(change.brokerId(), Set.copyOf(change.logDirs()));
        }
    }

    @Override
    public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
        // The grouping into batches does not matter here.
    }
}
