package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.text.placement.KeySample;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads where a topic has its keys, with limited work, before a message is sent by its key. Made for one request. */
final class KeyLookup {
    private static final int SAMPLED_PARTITIONS_MAX = 6;
    private static final int SAMPLED_OFFSETS_MAX = 100;

    // The limits of the search for a tombstone's key.
    private static final int SEARCHED_BYTES_MAX = 32 << 20;
    private static final int READS_MAX = 300;
    private static final int READ_RECORDS_MAX = 10_000;

    /** The offsets that a partition has. */
    private record Log(LedPartition source, long start, long end) {}

    private final ClusterClient client;
    private final MetadataResponse.MetadataResponseTopic topic;
    private final Consumer<String> doubts;
    private boolean hasSkipped;
    private long searchedBytes;
    private int reads;

    KeyLookup(ClusterClient client, MetadataResponse.MetadataResponseTopic topic, Consumer<String> doubts) {
        this.client = client;
        this.topic = topic;
        this.doubts = doubts;
    }

    static byte[] bytesOf(ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return bytes;
    }

    /**
     * Returns the key's partition by the hash that the topic's newest or else its oldest keys prove. In a smaller table,
     * a key that exists stays where it is.
     */
    int partitionOf(byte[] key) {
        int count = topic.partitions().size();
        KeySample sample = new KeySample();
        try {
            List<Log> logs = logs().stream().limit(SAMPLED_PARTITIONS_MAX).toList();
            for (Log log : logs) {
                addKeys(log, Math.max(log.start(), log.end() - SAMPLED_OFFSETS_MAX), sample);
            }
            if (!sample.bestFit(count).isProven()) {
                for (Log log : logs) {
                    addKeys(log, log.start(), sample);
                }
            }
        } catch (IOException | Refusal unreadable) {
            doubts.accept("The key went by " + Partitioner.MURMUR2.title()
                    + ", although the topic's own keys cannot be read.");
            return Partitioner.MURMUR2.partitionOf(key, count);
        }
        Optional<Integer> known = sample.partitionOf(key);
        if (known.isPresent() && !sample.bestFit(count).isProven()) {
            return known.get();
        }
        Partitioner likely =
                sample.likelyPartitioner(count, Partitioner.MURMUR2).orElse(Partitioner.MURMUR2);
        if (hasSkipped && !sample.bestFit(count).isProven()) {
            doubts.accept("The key went by " + likely.title() + ", although some of the topic's keys cannot be read.");
        }
        sample.fitOf(likely, count).remark().ifPresent(remark -> doubts.accept("Note: " + remark + "."));
        return likely.partitionOf(key, count);
    }

    private void addKeys(Log log, long from, KeySample sample) throws IOException, Refusal {
        MessageScan.readLittle(client, log.source(), from, log.end()).records().stream()
                .filter(record -> record.key() != null && record.value() != null)
                .limit(SAMPLED_OFFSETS_MAX)
                .forEach(record -> sample.add(
                        bytesOf(record.key()), log.source().partition().partition()));
    }

    /** Returns the partitions besides {@code home} in which the key has a value. Compaction works within a partition. */
    List<Integer> furtherPartitionsOf(ByteBuffer key, int home) {
        List<Integer> further = new ArrayList<>();
        try {
            for (Log log : logs()) {
                if (log.source().partition().partition() != home && has(log, key)) {
                    further.add(log.source().partition().partition());
                }
            }
        } catch (IOException | Refusal unreadable) {
            hasSkipped = true;
        }
        if (hasSkipped) {
            doubts.accept("The key may keep a value in another partition, since the console could not search the whole"
                    + " topic. 'ottla write --tombstones' searches all of it.");
        }
        return further;
    }

    private boolean has(Log log, ByteBuffer key) throws IOException, Refusal {
        for (long from = log.start(); from < log.end(); ) {
            if (searchedBytes > SEARCHED_BYTES_MAX || reads++ >= READS_MAX) {
                hasSkipped = true;
                return false;
            }
            MessageScan scan = MessageScan.read(client, log.source(), from, log.end(), READ_RECORDS_MAX);
            searchedBytes += scan.workBytes();
            hasSkipped |= !scan.gaps().isEmpty();
            for (BatchRecord record : scan.records()) {
                if (key.equals(record.key()) && record.value() != null) {
                    return true;
                }
            }
            // A read finds nothing if compaction has removed all messages up to the end.
            from = scan.nextOffset() > from ? scan.nextOffset() : log.end();
        }
        return false;
    }

    /** Leaves out the empty partitions, and those whose leader tells no offsets. */
    private List<Log> logs() {
        List<LedPartition> sources = LedPartition.allOf(topic);
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(sources);
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        leaders.forEach((leader, led) -> {
            try {
                starts.putAll(PartitionReads.offsets(client, Map.of(leader, led), PartitionReads.EARLIEST));
                ends.putAll(PartitionReads.offsets(client, Map.of(leader, led), PartitionReads.LATEST));
            } catch (IOException silent) {
                // While a leader changes, the other partitions still show the topic's hash.
                hasSkipped = true;
            }
        });
        List<Log> logs = new ArrayList<>();
        for (LedPartition source : sources) {
            Long start = starts.get(source.partition());
            Long end = ends.get(source.partition());
            if (start == null || end == null) {
                hasSkipped = true;
            } else if (start < end) {
                logs.add(new Log(source, start, end));
            }
        }
        return logs;
    }
}
