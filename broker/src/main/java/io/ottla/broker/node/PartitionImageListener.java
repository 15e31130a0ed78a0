package io.ottla.broker.node;

import io.ottla.broker.data.logs.PartitionHost;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Passes each new image of the cluster's metadata to the partitions. The first image opens the logs in the data
 * folders. {@link #onImage} runs on the controller's thread. The other methods run on the threads that start and stop
 * the broker.
 */
final class PartitionImageListener implements ImageListener {
    private final PartitionHost partitions;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private Supplier<Set<Uuid>> deletedTopics = Set::of;
    /**
     * The topics that this broker knew when it last stopped. Null before {@link #follow}, and after the first image.
     */
    private TopicsImage beforeStop;

    PartitionImageListener(PartitionHost partitions) {
        this.partitions = partitions;
    }

    /** @param known the topics that this broker knew when it last stopped */
    void follow(Controller controller, TopicsImage known) {
        beforeStop = known;
        deletedTopics = controller::deletedTopics;
        controller.addListener(this);
    }

    /** Completes when all logs that were found at the start are open, or with the exception that prevented it. */
    CompletableFuture<Void> opened() {
        return opened;
    }

    PartitionService service() {
        return partitions.service();
    }

    /**
     * Closes the partitions. The data folders are marked as cleanly closed only if all logs had been opened. A log that
     * was not opened may still need recovery.
     */
    void close(long brokerEpoch) throws InterruptedException {
        if (opened.isDone() && !opened.isCompletedExceptionally()) {
            partitions.close(brokerEpoch);
        } else {
            partitions.abandon();
        }
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (beforeStop == null) {
            partitions.service().imageFollower().changed(after, delta);
            return;
        }
        CompletableFuture<Void> started = partitions.start(after, beforeStop, deletedTopics);
        beforeStop = null;
        var unused = started.whenComplete((done, failure) -> {
            if (failure == null) {
                opened.complete(null);
            } else {
                opened.completeExceptionally(failure);
            }
        });
    }
}
