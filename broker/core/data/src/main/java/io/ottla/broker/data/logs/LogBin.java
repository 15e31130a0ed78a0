package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Keeps the logs of deleted topics for a while, and gives them to the topics that bring them back. Called on the {@link
 * KeeperThread}; methods for other threads say so. No method throws for a disk that refuses, except {@link #adopt}.
 */
public interface LogBin {
    /** Keeps nothing. */
    LogBin NONE = new LogBin() {};

    /** What a bin gets from the owner of the log directories. */
    record Room(
            LogDirs dirs, KeeperThread keeper, Executor urgent, Consumer<PendingDeletions.Deletion> deleteInSteps) {}

    /** Gets the first view before any shard does. Called on the thread that delivers the images. */
    default void start(ClusterView first) {}

    /** Like {@link #start}, for each later view. */
    default void follow(ClusterView before, ClusterView after, ImageDelta delta) {}

    /**
     * Called for the closed log of a deleted topic, before its folder is renamed.
     *
     * @param last the last view with the topic
     */
    default void label(FoundPartition log, ClusterView last, LogCondition condition, CompleteSegments complete) {}

    /**
     * Like {@link #label}, for the logs that a start finds although the broker has no such replicas. Returns those that
     * belong in the bin.
     */
    default Set<FoundPartition> labelFound(List<FoundPartition> unknown, Set<Uuid> deletedTopics) {
        return Set.of();
    }

    /** Called for each renamed folder that a start finds, before {@link #takes}. */
    default void noteLeftover(PendingDeletions.Deletion deletion) {}

    /** Offers the deletion of a log's renamed folder. Returns true if the bin will run it, later or never. */
    default boolean takes(PendingDeletions.Deletion deletion) {
        return false;
    }

    /**
     * Gives a partition without a log one from the bin, if its topic asks for that.
     *
     * @throws StorageFailure when the disk refuses
     */
    default Optional<FoundPartition> adopt(TopicPartition name, ClusterView view) {
        return Optional.empty();
    }

    /** True if an undelete counts on this broker's copy of a partition. Asked after {@link #adopt} has found no copy. */
    default boolean isCountedOn(TopicPartition name, ClusterView view) {
        return false;
    }
}
