package io.ottla.broker.tier.export;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.dirs.KafkaBarrier;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.environment.LogEnvironment;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link KafkaBarrier} in a data folder while the cluster has tiered topics, but no {@link KafkaSegmentTopic}.
 * Kafka would give up their remote records. Owned by a shard.
 */
public final class ExportGuard implements ImageListener {
    private static final long RETRY_MS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(ExportGuard.class);

    private final Shard shard;
    private final LogEnvironment environment;
    private final DiskWork diskThreads;
    private final ClusterViews views;
    private final Path dataFolder;

    /** Empty until the barrier was set, and after a failure. */
    private Optional<Boolean> hasBarrier = Optional.empty();

    private boolean isBusy;

    public ExportGuard(ShardWiring wiring, ClusterViews views, Path dataFolder) {
        this.shard = wiring.shard();
        this.environment = wiring.environment();
        this.diskThreads = wiring.diskThreads();
        this.views = views;
        this.dataFolder = dataFolder;
    }

    /** Called after {@code views} has got the image. */
    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (!delta.brokers().isEmpty() || !delta.configs().isEmpty() || isExported(before) != isExported(after)) {
            shard.sendEvenIfFull(this::update);
        }
    }

    private static boolean isExported(ClusterImage image) {
        return image.topics().topic(KafkaSegmentTopic.NAME) != null;
    }

    private void update(ShardTurn turn) {
        ClusterView view = views.current();
        // Until the broker has registered, its image may be an old one.
        if (isBusy || !view.isRegistered()) {
            return;
        }
        boolean isWanted = !isExported(view.image()) && hasTieredTopic(view.image());
        if (!hasBarrier.equals(Optional.of(isWanted))) {
            isBusy = true;
            Disk disk = environment.disk();
            diskThreads.submit(
                    () -> KafkaBarrier.set(disk, dataFolder, isWanted),
                    failure -> shard.sendEvenIfFull(later -> ended(isWanted, failure, later)));
        }
    }

    private static boolean hasTieredTopic(ClusterImage image) {
        return image.configs().byResource().values().stream()
                .anyMatch(configs -> Boolean.parseBoolean(
                        configs.getOrDefault("remote.storage.enable", "").strip()));
    }

    private void ended(boolean isWanted, Optional<Throwable> failure, ShardTurn turn) {
        if (failure.isEmpty()) {
            hasBarrier = Optional.of(isWanted);
            resume(turn);
        } else {
            LOG.debug("The barrier for Kafka is not up to date", failure.get());
            hasBarrier = Optional.empty();
            turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> resume(turn));
        }
    }

    private void resume(ShardTurn turn) {
        isBusy = false;
        update(turn);
    }
}
