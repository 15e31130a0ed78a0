package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.SchemaSigns;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds mirrors whose records use schemas although the source shows no {@code _schemas}, as with a hosted registry. It reads
 * one recent batch of each mirror here, once. For one thread.
 */
final class HostedSchemas {
    private static final Logger LOG = LoggerFactory.getLogger(HostedSchemas.class);

    /** The last offset of a log may be the marker of a transaction. */
    private static final int OFFSETS_BEFORE_END = 2;

    private final Set<String> withSigns = new HashSet<>();
    private final Set<String> sampled = new HashSet<>();

    void find(Round round) {
        if (round.sourceShows(SchemaTopic.NAME) || round.mirrors.containsKey(SchemaTopic.NAME)) {
            return;
        }
        List<String> mirrors = round.followedTopics();
        sampled.retainAll(round.mirrors.keySet());
        withSigns.retainAll(sampled);
        try {
            sample(
                    round,
                    mirrors.stream().filter(name -> !sampled.contains(name)).toList());
        } catch (IOException e) {
            LOG.debug("Could not look for schemas in the mirrors of {}; trying again", round.sourceName, e);
        }
        List<String> users = mirrors.stream().filter(withSigns::contains).toList();
        if (!users.isEmpty()) {
            round.findings.lack(Gap.Kind.HIDDEN_SCHEMAS.gap(
                    "",
                    users,
                    "the records of " + users.getFirst() + " seem to use schemas, but the source shows no topic "
                            + SchemaTopic.NAME + " to copy them from",
                    "Keep the registry that has them, or import them here with their ids. Then accept this gap."));
        }
    }

    private void sample(Round round, List<String> topics) throws IOException {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        TopicLogs.byLeader(topics.stream().map(name -> TopicLogs.here(round, name)))
                .forEach((leader, epochs) -> leaders.put(leader, List.copyOf(epochs.keySet())));
        var starts = PartitionReads.offsets(round.own, leaders, PartitionReads.EARLIEST);
        var ends = new TreeMap<>(PartitionReads.offsets(round.own, leaders, PartitionReads.LATEST));
        for (var end : ends.entrySet()) {
            TopicPartition partition = end.getKey();
            long startOffset = starts.getOrDefault(partition, end.getValue());
            if (startOffset < end.getValue() && !sampled.contains(partition.topic())) {
                long offset = Math.max(startOffset, end.getValue() - OFFSETS_BEFORE_END);
                batchAt(round, partition, offset).ifPresent(batch -> note(partition.topic(), batch));
            }
        }
    }

    /** Empty for a marker, and if the batch cannot be read at present. */
    private static Optional<RecordBatch> batchAt(Round round, TopicPartition partition, long offset) {
        try {
            return TopicLogs.here(round, partition.topic())
                    .findBatch(partition.partition(), offset)
                    .filter(batch -> !batch.isControl());
        } catch (IOException e) {
            LOG.debug("Could not look for schemas in {}; trying again", partition, e);
            return Optional.empty();
        }
    }

    private void note(String topic, RecordBatch batch) {
        sampled.add(topic);
        if (SchemaSigns.inBatches(batch.bytes())) {
            withSigns.add(topic);
        }
    }
}
