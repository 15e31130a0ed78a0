package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.mirror.transfer.stock.SchemaSigns;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.Moment;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A topic in the bucket.
 *
 * @param saved empty if the bucket has only its segments, as Kafka leaves them
 * @param partitions all of them if the topic was tiered, else none
 */
record StoredTopic(String name, Uuid id, Optional<SavedTopic> saved, List<StoredPartition> partitions) {

    static final String TIERED = "remote.storage.enable";

    private static final int SAMPLE_BYTES_MAX = 2 << 20;

    static StoredTopic read(Bucket bucket, String name, Uuid id, Optional<SavedTopic> saved) throws IOException {
        List<RemotePartition> uploaded = bucket.partitions(name, id);
        boolean wasTiered = saved.filter(topic -> Boolean.parseBoolean(
                        topic.configs().getOrDefault(TIERED, "").strip()))
                .isPresent();
        if (uploaded.isEmpty() && !wasTiered) {
            return new StoredTopic(name, id, saved, List.of());
        }
        int count = Math.max(
                saved.map(SavedTopic::partitions).orElse(0),
                uploaded.isEmpty() ? 0 : uploaded.getLast().partition() + 1);
        if (count > CreateTopics.PARTITIONS_MAX) {
            throw new LastingException(
                    "it has " + count + " partitions, but a new topic can have only " + CreateTopics.PARTITIONS_MAX);
        }
        List<StoredPartition> partitions = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            partitions.add(StoredPartition.read(bucket, new RemotePartition(name, id, index)));
        }
        // Segments may be younger than the saved settings.
        StoredTopic tiered = new StoredTopic(name, id, saved, partitions);
        return wasTiered || tiered.hasRecords() ? tiered : new StoredTopic(name, id, saved, List.of());
    }

    boolean isTiered() {
        return !partitions.isEmpty();
    }

    boolean hasRecords() {
        return partitions.stream().anyMatch(partition -> partition.last().isPresent());
    }

    /** The time of the last upload; -1 if there was none. */
    long uploadedMs() {
        return partitions.stream()
                .flatMap(partition -> partition.last().stream())
                .mapToLong(RemoteSegment::uploadedMs)
                .max()
                .orElse(-1);
    }

    /** The time at which the last record of a delayed topic is due; -1 if there is no such record. */
    long lastDueMs() {
        long delayMs = saved.map(topic -> topic.configs().get(OttlaConfigKeys.DELIVERY_DELAY_MS))
                .map(text -> Long.parseLong(text.strip()))
                .orElse(0L);
        long newestMs =
                partitions.stream().mapToLong(StoredPartition::newestMs).max().orElse(-1);
        return delayMs > 0 && newestMs >= 0 ? Moment.later(newestMs, delayMs) : -1;
    }

    int partitionCount() {
        return Math.max(partitions.size(), saved.map(SavedTopic::partitions).orElse(0));
    }

    RestoreTopic.Origin origin(RandomGenerator random) {
        int highestEpoch = saved.map(SavedTopic::eraStart).orElse(0);
        long nextProducerId = saved.map(SavedTopic::nextProducerId).orElse(0L);
        for (StoredPartition partition : partitions) {
            highestEpoch = Math.max(highestEpoch, partition.highestEpoch());
            nextProducerId = Math.max(nextProducerId, partition.nextProducerId());
        }
        return new RestoreTopic.Origin(id, Era.epochAfter(highestEpoch, random), nextProducerId);
    }

    /** Looks for a sign of schemas in the settings, and at the start of each partition's last segment. */
    boolean showsSchemas(Bucket bucket) throws IOException {
        if (saved.filter(topic -> SchemaSigns.inSettings(topic.configs())).isPresent()) {
            return true;
        }
        for (RemoteSegment segment : partitions.stream()
                .flatMap(partition -> partition.last().stream())
                .toList()) {
            int bytes = Math.min(segment.sizeBytes(), SAMPLE_BYTES_MAX);
            try (var log =
                    Channels.newInputStream(bucket.store().get(bucket.keys().log(segment), 0, bytes))) {
                if (SchemaSigns.inBatches(ByteBuffer.wrap(log.readNBytes(bytes)))) {
                    return true;
                }
            } catch (ArchivedObjectException unreadable) {
                return true;
            }
        }
        return false;
    }
}
