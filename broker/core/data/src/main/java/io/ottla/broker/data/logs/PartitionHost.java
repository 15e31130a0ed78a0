package io.ottla.broker.data.logs;

import io.ottla.broker.shard.Waiting;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the {@link PartitionService}, and stops it together with its threads, in the right order. Used by the threads
 * that start and stop the broker.
 */
public final class PartitionHost {
    private static final long CLOSE_PATIENCE_S = 60;
    private static final int CLOSE_PATIENCE_MINUTES = 30;
    private static final Logger LOG = LoggerFactory.getLogger(PartitionHost.class);

    private final RunningDiskThreads threads;
    private final PartitionService service;
    private final Waiting waiting;

    /** @param threads the threads of {@code service} */
    public PartitionHost(RunningDiskThreads threads, PartitionService service, Waiting waiting) {
        this.threads = threads;
        this.service = service;
        this.waiting = waiting;
    }

    public PartitionService service() {
        return service;
    }

    /**
     * Opens the logs that {@code image} places on this broker. Completes when all logs are open. Requests may come
     * earlier, and then wait for their log. Pass later images to the service's {@link PartitionService#imageListener
     * follower}.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     * @param deletedTopics finds the ids of deleted topics, whose logs this broker then deletes. Called on the thread
     *     that owns the data folders, and only if there are logs that the image does not know
     */
    public CompletableFuture<Void> start(
            ClusterImage image, TopicsImage beforeStop, Supplier<Set<Uuid>> deletedTopics) {
        return service.start(image, beforeStop, deletedTopics);
    }

    /**
     * Flushes and closes all logs, and writes the checkpoints. Marks a data folder as clean only if all of its logs
     * were closed. Call this after the last request, while the shards still run.
     */
    public void close(long brokerEpoch) throws InterruptedException {
        CompletableFuture<Void> closed = service.stopFlushing();
        await(closed, "Stopping the flushes");
        await(service.stopRecovering(), "Stopping the recoveries");
        threads.endRecoveries();
        threads.endFlushes();
        boolean clean = awaitLogs(service.closeLogs(), "closing");
        service.closeDirs(brokerEpoch, clean);
        threads.endRest();
    }

    /** Waits for the end of {@link #start}. A broker that has served early calls this before {@link #close}. */
    public void awaitOpened(CompletableFuture<Void> opened) throws InterruptedException {
        LOG.info("The stop waits until all logs are open");
        awaitLogs(opened, "opening");
    }

    /** Releases the data folders without marking them as clean. Used after a failed start. */
    public void abandon() throws InterruptedException {
        await(service.stopFlushing(), "Stopping the flushes");
        threads.endFlushes();
        service.closeDirs(-1, false);
        threads.endRest();
    }

    /** Waits up to half an hour, since opening or closing very many logs takes long. */
    private boolean awaitLogs(CompletableFuture<Void> done, String doing) throws InterruptedException {
        for (int minute = 1; minute < CLOSE_PATIENCE_MINUTES; minute++) {
            try {
                waiting.await(done, TimeUnit.MINUTES.toMillis(1));
                return true;
            } catch (TimeoutException notYet) {
                LOG.info("Still {} the logs after {} min", doing, minute);
            } catch (ExecutionException failed) {
                break;
            }
        }
        return await(done, "The " + doing + " of the logs");
    }

    private boolean await(CompletableFuture<Void> done, String what) throws InterruptedException {
        try {
            waiting.await(done, TimeUnit.SECONDS.toMillis(CLOSE_PATIENCE_S));
            return true;
        } catch (ExecutionException | TimeoutException failed) {
            LOG.error("{} did not finish", what, failed);
            return false;
        }
    }
}
