package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.api.sign.Work;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.control.clock.ClockWatch;
import io.ottla.broker.data.logs.LogEnvironments;
import io.ottla.broker.data.logs.OfflineDirs;
import io.ottla.broker.data.logs.PartitionHost;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.logs.PartitionStore;
import io.ottla.broker.data.logs.RunningDiskThreads;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.SlowDisks;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.ImageListener;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The broker's partitions. They get each image of the cluster's metadata. The first opens the logs in the data
 * folders. {@link #onImage} runs on the controller's thread. The other methods run on the threads that start and stop
 * the broker.
 */
final class PartitionWiring implements BrokerPart, ImageListener {
    private final Node node;
    private final PartitionHost partitions;
    private final Metrics metrics;
    private final RunningDiskThreads threads;
    private final Executor keeper;
    private final ClockWatch.Hold clockHold;
    private final SlowDisks slowDisks;
    private final BooleanSupplier disksRespond;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> usable = new CompletableFuture<>();
    private Supplier<Set<Uuid>> deletedTopics = Set::of;
    /**
     * The topics that this broker knew when it last stopped. Null before {@link #follow}, and after the first image.
     */
    private TopicsImage beforeStop;

    /** @param offlineDirs is told of data folders that fail */
    PartitionWiring(Node node, Shards shards, LogDirs dirs, OfflineDirs offlineDirs, LongSupplier brokerEpoch) {
        this.node = node;
        metrics = node.metrics();
        StorageSettings storage = node.settings().storage();
        threads = node.threads().startDiskThreads(storage);
        keeper = threads.keeper();
        clockHold = ClockWiring.hold(node, dirs, threads.keeper());
        dirs.journals()
                .allow(
                        node.settings().journalBytesMax(),
                        dir -> task -> threads.journalWriters(dir).submit(task, failure -> {}));
        LogEnvironments environments = new LogEnvironments(
                dirs,
                node.random(),
                shards.all().size(),
                node.machine().segmentFilesMax(),
                node.machine().pageCacheBytes(),
                node.budget());
        environments.noteArrivals(node.settings().retainsFromArrival());
        PartitionStore store = new PartitionStore(
                emptyView(node.settings(), Ids.random(node.random()), dirs.clusterId()),
                shards,
                dirs,
                environments,
                threads,
                offlineDirs);
        partitions = new PartitionHost(
                threads,
                new PartitionService(store, threads, storage.housekeeping(), storage.cleaner()),
                node.threads());
        service().jobs().requests().timeBy(node.machine()::steadyMs, node.machine()::nowMs);
        slowDisks = new SlowDisks(shards, node.machine()::steadyMs, threads::writers);
        disksRespond = () ->
                slowDisks.allRespond(dirs.online().stream().map(LogDir::path).toList(), dirs.disk());
        metrics.gauge(MetricName.of("log_dirs_slow"), () -> slowDisks.slow().size());
        metrics.gauge(
                MetricName.of("log_dirs_paced"),
                () -> service().jobs().limitsThatHold().size());
        slowDisks.watch(service().partitions());
        node.parts().add("The host of the partitions", () -> close(brokerEpoch.getAsLong()));
    }

    /** See {@link SlowDisks#allRespond}. Called from any thread. */
    boolean disksRespond() {
        return disksRespond.getAsBoolean();
    }

    private static ClusterView emptyView(NodeConfig settings, Uuid incarnationId, String clusterId) {
        // "true" means that a log refuses a batch whose transaction is not verified. If
        // transaction.partition.verification.enable is false, TransactionGuards tells the log that all are verified.
        ProducerSettings producers = new ProducerSettings(settings.storage().producerIdExpirationMs(), true);
        return ClusterView.empty(
                settings.node().nodeId(), incarnationId, settings.configs(), producers, ClusterImage.empty(clusterId));
    }

    @Override
    public void follow(ControllerAccess cluster) {
        if (cluster.link().isPresent()) {
            service().ledgers().keep(metrics);
        } else if (!node.settings().hasRemoteStorage()) {
            // No election depends on this broker's logs, and no bucket is compared with them.
            service().serveEarly(() -> usable.complete(null));
        }
        beforeStop = cluster.beforeStop();
        deletedTopics = cluster.controller()::deletedTopics;
        // Comes first, so that a dynamic value already holds for the recovery at the start.
        int logDirs = node.settings().storage().logDirs().size();
        cluster.whenConfigured(
                node,
                configs -> threads.recoverWith(Math.clamp(
                        (long) logDirs * (Integer) configs.get("num.recovery.threads.per.data.dir"),
                        1,
                        Integer.MAX_VALUE)));
        cluster.controller().addListener(this);
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs =
                new ArrayList<>(Signs.ofDefaults(service().views().current().defaults()));
        service().nameClashes().forEach(name -> signs.add(Sign.ofPartition(Sign.Type.NAME_CLASH, name)));
        service().withReversedFiles().forEach(name -> signs.add(Sign.ofPartition(Sign.Type.RECORDS_REVERSED, name)));
        for (Shard shard : service().partitions().shards()) {
            signs.addAll(Signs.ofFailures(service().partitions().wiringOf(shard).failures()));
            signs.addAll(Signs.ofRetention(
                    service().partitions().wiringOf(shard).retention().futureRecords()));
        }
        service().jobs().reports().forEach(job -> signs.add(Work.of(job).toSign()));
        service()
                .jobs()
                .limitsThatHold()
                .forEach((dir, limit) -> signs.add(Sign.ofBroker(Sign.Type.WORK_PACED, limit, dir.toString())));
        slowDisks.slowForLong().forEach(dir -> signs.add(Sign.ofBroker(Sign.Type.DISK_SLOW, 1, dir.toString())));
        service()
                .spaces()
                .fullInMs()
                .forEach((dir, ms) -> signs.add(Sign.ofBroker(
                        Sign.Type.DISK_FILLS, ms, dir.toAbsolutePath().toString())));
        return signs;
    }

    /** Completes when all logs that were found at the start are open, or with the exception that prevented it. */
    CompletableFuture<Void> opened() {
        return opened;
    }

    /** Completes when clients may come in. With very many logs, that can be before all are {@link #opened}. */
    CompletableFuture<Void> usable() {
        return usable;
    }

    /** The thread that owns the data folders. */
    ClockWatch.Hold clockHold() {
        return clockHold;
    }

    Executor keeper() {
        return keeper;
    }

    PartitionService service() {
        return partitions.service();
    }

    /**
     * Closes the partitions. The data folders are marked as cleanly closed only if all logs had been opened. A log that
     * was not opened may still need recovery.
     */
    private void close(long brokerEpoch) throws InterruptedException {
        if (!opened.isDone() && node.progress().hasSucceeded()) {
            // Clients may have written to the open logs, and only a clean close flushes them.
            partitions.awaitOpened(opened);
        }
        if (opened.isDone() && !opened.isCompletedExceptionally()) {
            partitions.close(brokerEpoch);
        } else {
            partitions.abandon();
        }
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (beforeStop == null) {
            partitions.service().imageListener().changed(after, delta);
            return;
        }
        CompletableFuture<Void> started = partitions.start(after, beforeStop, deletedTopics);
        beforeStop = null;
        var unused = started.whenComplete((done, failure) -> {
            if (failure == null) {
                opened.complete(null);
                usable.complete(null);
            } else {
                opened.completeExceptionally(failure);
                if (!usable.completeExceptionally(failure)) {
                    node.fail(new BrokerStartException("opening the logs failed: " + failure.getMessage(), failure));
                }
            }
        });
    }
}
