package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds mirrors whose records use schemas although the source shows no {@code _schemas}, as with a hosted registry. It reads
 * batches at both ends of each partition here, a limited number in each round. For a promotion, it reads the ends that
 * have moved once more. For one thread.
 */
final class HostedSchemas {
    private static final Logger LOG = LoggerFactory.getLogger(HostedSchemas.class);

    /** The mirrors share this number, but each gets at least one partition. */
    private static final int PARTITIONS_OF_ROUND_MAX = 256;

    /** Every second batch may be the marker of a transaction. */
    private static final int READS_AT_END_MAX = 4;

    private static final int BATCHES_AT_END_MAX = 2;

    /** By the ids of the mirrors, since a deleted mirror is copied anew. */
    private final Map<Uuid, Sample> samples = new HashMap<>();

    private boolean wantsNewest;

    private static final class Sample {
        /** For each partition that was read, its end at that time. */
        final Map<Integer, Long> endOffsets = new HashMap<>();

        boolean showsSchemas;
    }

    /** The offsets of a partition that have come since it was last read. */
    private record Unread(int partition, long fromOffset, long toOffset, boolean isFirst) {}

    /** Makes the next {@link #find} also read the partitions that have grown. */
    void renew() {
        wantsNewest = true;
    }

    void find(Round round) {
        if (round.sourceShows(SchemaTopic.NAME) || round.mirrors.containsKey(SchemaTopic.NAME)) {
            return;
        }
        List<String> mirrors = round.followedTopics();
        samples.keySet()
                .retainAll(round.mirrors.keySet().stream()
                        .map(name -> round.topic(name).id())
                        .collect(Collectors.toSet()));
        try {
            sample(
                    round,
                    mirrors.stream().filter(name -> mayNeedReads(round, name)).toList());
            wantsNewest = false;
        } catch (IOException e) {
            LOG.debug("Could not look for schemas in the mirrors of {}; trying again", round.sourceName, e);
        }
        List<String> users = mirrors.stream()
                .filter(name -> sampleOf(round, name).showsSchemas)
                .toList();
        if (!users.isEmpty()) {
            round.findings.lack(Gap.Kind.HIDDEN_SCHEMAS.gap(
                    "",
                    users,
                    "the records of " + users.getFirst() + " seem to use schemas, but the source shows no topic "
                            + SchemaTopic.NAME + " to copy them from",
                    "Keep the registry that has them, or import them here with their ids. Then accept this gap."));
        }
    }

    private Sample sampleOf(Round round, String topic) {
        return samples.computeIfAbsent(round.topic(topic).id(), _ -> new Sample());
    }

    private boolean mayNeedReads(Round round, String topic) {
        Sample sample = sampleOf(round, topic);
        return !sample.showsSchemas
                && (wantsNewest
                        || sample.endOffsets.size()
                                < round.topic(topic).partitions().size());
    }

    private void sample(Round round, List<String> topics) throws IOException {
        Map<String, List<Unread>> unread = findUnread(round, topics);
        unread.forEach((topic, partitions) -> {
            Sample sample = sampleOf(round, topic);
            TopicLogs logs = TopicLogs.here(round, topic);
            // The first batch of a tiered log may take seconds to arrive.
            boolean readsStarts = !round.view.settingsOf(topic).isTiered();
            var tally = new SchemaTally();
            int count = Math.clamp(PARTITIONS_OF_ROUND_MAX / unread.size(), 1, partitions.size());
            partitions.sort(Comparator.comparingLong(each -> each.fromOffset() - each.toOffset()));
            for (Unread each : partitions.subList(0, count)) {
                try {
                    read(logs, each, readsStarts && each.isFirst(), tally);
                    sample.endOffsets.put(each.partition(), each.toOffset());
                } catch (IOException e) {
                    LOG.debug("Could not look for schemas in {}-{}; trying again", topic, each.partition(), e);
                }
            }
            sample.showsSchemas = tally.showsSchemas();
        });
    }

    private Map<String, List<Unread>> findUnread(Round round, List<String> topics) throws IOException {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        TopicLogs.byLeader(topics.stream().map(name -> TopicLogs.here(round, name)))
                .forEach((leader, epochs) -> leaders.put(leader, List.copyOf(epochs.keySet())));
        var starts = PartitionReads.offsets(round.own, leaders, PartitionReads.EARLIEST);
        var ends = new TreeMap<>(PartitionReads.offsets(round.own, leaders, PartitionReads.LATEST));
        Map<String, List<Unread>> unread = new TreeMap<>();
        ends.forEach((name, endOffset) -> {
            long readOffset = sampleOf(round, name.topic()).endOffsets.getOrDefault(name.partition(), -1L);
            long fromOffset = Math.max(readOffset, starts.getOrDefault(name, endOffset));
            if (fromOffset < endOffset && (readOffset < 0 || wantsNewest)) {
                unread.computeIfAbsent(name.topic(), _ -> new ArrayList<>())
                        .add(new Unread(name.partition(), fromOffset, endOffset, readOffset < 0));
            }
        });
        return unread;
    }

    private static void read(TopicLogs logs, Unread unread, boolean readsStart, SchemaTally tally) throws IOException {
        long offset = unread.toOffset() - 1;
        int batches = 0;
        for (int reads = 0;
                reads < READS_AT_END_MAX && batches < BATCHES_AT_END_MAX && offset >= unread.fromOffset();
                reads++) {
            Optional<RecordBatch> batch = logs.findBatch(unread.partition(), offset);
            batches += add(batch, tally) ? 1 : 0;
            offset = Math.min(offset, batch.map(RecordBatch::baseOffset).orElse(offset)) - 1;
        }
        if (readsStart && offset >= unread.fromOffset()) {
            add(logs.findBatch(unread.partition(), unread.fromOffset()), tally);
        }
    }

    /** Returns false unless the batch has records of a producer. */
    private static boolean add(Optional<RecordBatch> batch, SchemaTally tally) {
        Optional<RecordBatch> ofProducer = batch.filter(found -> !found.isControl() && found.recordCount() > 0);
        ofProducer.ifPresent(tally::add);
        return ofProducer.isPresent();
    }
}
