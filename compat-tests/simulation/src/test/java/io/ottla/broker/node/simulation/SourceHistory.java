package io.ottla.broker.node.simulation;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Each log that a source has ever committed, also those that an unclean election has replaced. Checks that a mirror's
 * committed batches are the beginning of one of them.
 */
final class SourceHistory {
    private final SimulatedCluster source;

    /** For each partition, the digests of all prefixes. */
    private final Map<PartitionId, Set<Long>> prefixes = new HashMap<>();

    private final Map<CommittedRecords, Prefix> seen = new HashMap<>();
    private final Map<CommittedRecords, Prefix> checked = new HashMap<>();
    private final Set<String> unknownTopics = new HashSet<>();
    private boolean hasLostRecords;

    /** The batches before {@code end}, of which {@code last} is the last. */
    private record Prefix(long end, long digest, ByteBuffer last) {
        static final Prefix EMPTY = new Prefix(0, 0, ByteBuffer.allocate(0));

        Prefix and(ByteBuffer bytes) {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            return new Prefix(batch.nextOffset(), (digest * 31 + batch.baseOffset()) * 1_000_003 + batch.crc(), bytes);
        }

        // A batch that has left the history and returned is another object.
        @SuppressWarnings("ReferenceEquality")
        boolean isIn(CommittedRecords records) {
            return end == 0 || records.batches().get(RecordBatch.at(last, 0).baseOffset()) == last;
        }
    }

    SourceHistory(SimulatedCluster source) {
        this.source = source;
        source.checks().alsoSee(node -> follow());
    }

    /** True if the source has lost a committed record or a topic, which is the only cause for a divergence. */
    boolean hasLostRecords() {
        return hasLostRecords
                || !unknownTopics.isEmpty()
                || !source.checks().all().containsAll(seen.keySet());
    }

    void follow() {
        for (CommittedRecords records : source.checks().all()) {
            Prefix prefix = seen.getOrDefault(records, Prefix.EMPTY);
            if (!prefix.isIn(records)) {
                hasLostRecords = true;
                prefix = Prefix.EMPTY;
            }
            if (records.hasHadHoles()) {
                unknownTopics.add(records.id.topic());
            }
            while (records.batches().containsKey(prefix.end())) {
                prefix = prefix.and(records.batches().get(prefix.end()));
                prefixes.computeIfAbsent(records.id, any -> new HashSet<>()).add(prefix.digest());
            }
            seen.put(records, prefix);
        }
    }

    /** The source's partition of which {@code id} is a mirror. */
    static PartitionId originOf(PartitionId id, TopicMirror mirror) {
        return new PartitionId(id.topic(), mirror.source().topicId(), id.partition());
    }

    /** False if damage on all replicas has ended the source's history. */
    boolean knows(String topic) {
        return !unknownTopics.contains(topic);
    }

    /** Checks the batches that the mirror has committed since the last call, and returns the end of the copied ones. */
    long check(CommittedRecords copy, TopicMirror mirror) {
        Prefix prefix = Optional.ofNullable(checked.get(copy))
                .filter(last -> last.isIn(copy))
                .orElse(Prefix.EMPTY);
        while (copy.batches().containsKey(prefix.end()) && knows(copy.id.topic())) {
            ByteBuffer bytes = copy.batches().get(prefix.end());
            if (RecordBatch.at(bytes, 0).partitionLeaderEpoch()
                    >= mirror.source().promotedEpoch()) {
                break;
            }
            if (followsDeletion(originOf(copy.id, mirror), prefix, RecordBatch.at(bytes, 0))) {
                prefixes.get(originOf(copy.id, mirror)).add(prefix.and(bytes).digest());
            }
            prefix = prefix.and(bytes);
            if (!prefixes.getOrDefault(originOf(copy.id, mirror), Set.of()).contains(prefix.digest())) {
                throw new AssertionError("the source never had the mirror's log of " + copy.id + " up to "
                        + RecordBatch.at(bytes, 0) + source.checks().describe());
            }
        }
        checked.put(copy, prefix);
        return prefix.end();
    }

    /**
     * True if a batch goes on after the history of a deleted partition, and is not that of its successor. A leader
     * commits batches until it learns of the deletion, but the history has ended then.
     */
    private boolean followsDeletion(PartitionId origin, Prefix before, RecordBatch batch) {
        prefixes.computeIfAbsent(origin, any -> new HashSet<>());
        return source.checks().of(origin).isEmpty()
                && seen.entrySet().stream()
                        .allMatch(each -> each.getKey().id.equals(origin)
                                ? each.getValue().end() <= before.end()
                                : !has(each.getKey(), batch));
    }

    private static boolean has(CommittedRecords records, RecordBatch batch) {
        ByteBuffer same = records.batches().get(batch.baseOffset());
        return same != null && RecordBatch.at(same, 0).crc() == batch.crc();
    }

    /** True if the mirror has copied just what the source has now. */
    boolean isEqual(CommittedRecords copy, TopicMirror mirror) {
        check(copy, mirror);
        return source.checks()
                .of(originOf(copy.id, mirror))
                .filter(origin -> seen.get(origin).digest() == checked.get(copy).digest())
                .isPresent();
    }
}
