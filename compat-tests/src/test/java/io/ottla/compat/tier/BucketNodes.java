package io.ottla.compat.tier;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.nio.file.Path;
import java.util.Map;

/** Nodes that use the bucket of {@link SeaweedFs}. */
final class BucketNodes {
    private BucketNodes() {}

    /** Starts three nodes. Each call makes a cluster with a new id. */
    static ProcessCluster found(Path folder) {
        return ProcessCluster.in(folder)
                .configure(BucketNodes::withBucket)
                .set("default.replication.factor", "3")
                .set("rsm.config.storage.s3.api.call.timeout", "15000")
                .set("min.insync.replicas", "2")
                .set("offsets.topic.replication.factor", "3")
                .set("transaction.state.log.replication.factor", "3")
                .start();
    }

    static TargetSettings withBucket(TargetSettings node) {
        OwnNetwork.require();
        TargetSettings settings = node.withQuickGroups()
                .with("rsm.config.key.prefix", "test/")
                .with("remote.log.manager.task.interval.ms", "500")
                .with("remote.log.manager.task.retry.backoff.max.ms", "1000")
                .with("log.retention.check.interval.ms", "200")
                .with("log.segment.delete.delay.ms", "0");
        for (Map.Entry<String, String> key : SeaweedFs.KEYS.entrySet()) {
            settings = settings.with("rsm.config.storage." + key.getKey(), key.getValue());
        }
        return settings;
    }
}
