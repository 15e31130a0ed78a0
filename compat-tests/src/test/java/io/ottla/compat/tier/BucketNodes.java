package io.ottla.compat.tier;

import io.ottla.compat.process.Founders;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.OwnNetwork;
import io.ottla.testkit.SeaweedFs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Three nodes with the bucket of {@link SeaweedFs}. Each call of {@link #found} makes a cluster with a new id. */
record BucketNodes(List<Target> all) implements AutoCloseable {
    static BucketNodes found(Path folder) {
        List<TargetSettings> plain = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> withBucket(folder.resolve("node-" + id))
                        .with("node.id", Integer.toString(id))
                        .with("default.replication.factor", "3")
                        .with("rsm.config.storage.s3.api.call.timeout", "15000")
                        .with("min.insync.replicas", "2")
                        .with("offsets.topic.replication.factor", "3")
                        .with("transaction.state.log.replication.factor", "3"))
                .toList();
        Founders founders = new Founders(plain, Founding.BY_OTTLA, Founders.Quorum.DYNAMIC, List.of());
        List<Target> all = new ArrayList<>();
        for (TargetSettings node : plain) {
            TargetSettings settings = founders.withAddresses(node, "PLAINTEXT");
            founders.format(settings);
            all.add(TargetKind.OTTLA.create(settings));
        }
        all.forEach(Target::launch);
        all.forEach(Target::awaitReady);
        return new BucketNodes(all);
    }

    static TargetSettings withBucket(Path folder) {
        OwnNetwork.require();
        TargetSettings settings = TargetSettings.in(folder)
                .withQuickGroups()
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

    Target first() {
        return all.getFirst();
    }

    @Override
    public void close() {
        all.forEach(Target::close);
    }
}
