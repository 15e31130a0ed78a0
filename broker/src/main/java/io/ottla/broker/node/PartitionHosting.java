package io.ottla.broker.node;

import io.ottla.broker.config.Settings;
import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.data.logs.LogEnvironments;
import io.ottla.broker.data.logs.OfflineDirs;
import io.ottla.broker.data.logs.PartitionHost;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.logs.PartitionStore;
import io.ottla.broker.data.logs.PartitionThreads;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;

/** Builds the {@link PartitionHost} of a broker, with its threads and its store. */
final class PartitionHosting {
    private PartitionHosting() {}

    /** @param offlineDirs is told of data folders that fail */
    static PartitionHost of(Node node, Shards shards, LogDirs dirs, OfflineDirs offlineDirs) {
        StorageSettings storage = node.settings().storage();
        PartitionThreads threads = new PartitionThreads(
                storage.recoveryThreadsPerLogDir() * storage.logDirs().size(),
                storage.cleaner().threads(),
                storage.moveThreads(),
                node.clockMs());
        LogEnvironments environments = new LogEnvironments(
                dirs, node.random(), shards.all().size(), OpenFiles.forSegments(), SystemMemory.forPageCache());
        PartitionStore store = new PartitionStore(
                emptyView(node.settings(), Ids.random(node.random()), dirs.clusterId()),
                shards,
                dirs,
                environments,
                threads,
                offlineDirs);
        return new PartitionHost(
                threads, new PartitionService(store, threads, storage.housekeeping(), storage.cleaner()));
    }

    private static ClusterView emptyView(Settings settings, Uuid incarnationId, String clusterId) {
        // "true" means that a log refuses a batch whose transaction is not verified. If
        // transaction.partition.verification.enable is false, TransactionGuards tells the log that all are verified.
        ProducerSettings producers = new ProducerSettings(settings.storage().producerIdExpirationMs(), true);
        return ClusterView.empty(
                settings.node().nodeId(), incarnationId, settings.configs(), producers, ClusterImage.empty(clusterId));
    }
}
