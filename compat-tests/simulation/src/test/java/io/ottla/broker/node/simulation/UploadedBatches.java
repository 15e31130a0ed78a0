package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the batches of a partition in the bucket. It reads the records themselves, and trusts no manifest's content. */
final class UploadedBatches {
    private static final String MANIFEST = ".rsm-manifest";

    private final SimulatedBucket bucket;
    private final String folder;
    private final BatchTree tree;
    private final Map<String, List<RecordBatch>> read = new HashMap<>();
    private final Set<RecordBatch> present = Collections.newSetFromMap(new IdentityHashMap<>());
    private long removals;

    UploadedBatches(SimulatedBucket bucket, PartitionId id, BatchTree tree) {
        this.bucket = bucket;
        this.tree = tree;
        folder = id.topic() + "-" + id.topicId() + "/" + id.partition() + "/";
    }

    /** The segments that have all three objects, by their keys without the ending. */
    Map<String, List<RecordBatch>> segments() {
        Map<String, List<RecordBatch>> whole = new LinkedHashMap<>();
        for (String key : bucket.below(TieredPlan.PREFIX + folder).keySet()) {
            if (key.endsWith(MANIFEST)) {
                String stem = key.substring(0, key.length() - MANIFEST.length());
                bucket.find(stem + ".indexes")
                        .flatMap(indexes -> bucket.find(stem + ".log"))
                        .ifPresent(log -> whole.put(stem, read.computeIfAbsent(stem, unread -> batchesOf(log))));
            }
        }
        return whole;
    }

    private List<RecordBatch> batchesOf(SimulatedBucket.Content log) {
        return Records.batches(new BufferRecords(ByteBuffer.wrap(log.bytes()))).stream()
                .map(tree::add)
                .toList();
    }

    boolean has(RecordBatch batch) {
        if (removals != bucket.removals() || !present.contains(batch)) {
            removals = bucket.removals();
            present.clear();
            segments().values().forEach(present::addAll);
        }
        return present.contains(batch);
    }
}
