package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Opens, configures and closes the partitions of one shard. Only the package {@code logs} and a {@link LeadGate} call
 * these methods. They need the {@link ShardTurn}, which only the thread that works for the shard may use.
 */
public interface PartitionLifecycle {
    /** Lets each leadership pass {@code gate}, after the earlier gates. Called before any partition is opened. */
    void leadThrough(LeadGate gate);

    /** Adds a partition whose log has been opened, and serves the requests that wait for it. */
    void opened(OpenedLog log, ShardTurn turn);

    /** Takes a partition offline because its log cannot be opened. Refuses the requests that wait for it. */
    void openingFailed(TopicPartition name);

    /**
     * Removes a partition that was deleted, or moved to other brokers. Returns it if it was open; the caller then owns
     * its log.
     */
    Optional<Partition> remove(TopicPartition name, Uuid topicId, ShardTurn turn);

    /**
     * Applies a new leader, a change of the in-sync replicas, or a changed topic configuration. The settings and the
     * leadership must come from the same image. With a new {@code min.insync.replicas} and old in-sync replicas, or the
     * reverse, the partition could acknowledge records that only this broker has.
     */
    void lead(TopicPartition name, Uuid topicId, TopicSettings settings, Leadership leadership, ShardTurn turn);

    /** Takes all partitions of a failed data folder offline until the broker restarts. */
    void takeOffline(Path logDir, ShardTurn turn);

    /**
     * Lets no request wait any longer, because the broker is about to stop. A fetch that waits for new records is
     * answered now. A batch that waits for followers is refused.
     */
    void endWaits(ShardTurn turn);

    /**
     * Gives background threads no more flushes and reads. From now on, the shard flushes and reads logs itself, and
     * waits for the disk.
     */
    void stopFlushing(ShardTurn turn);

    /**
     * Closes all logs cleanly when the broker stops.
     *
     * @param threads run the fsyncs
     */
    void closeAll(DiskWork threads, Runnable whenClosed, ShardTurn turn);

    /**
     * Refuses all waiting and future requests. Called when {@link #closeAll} is done. Returns the data folders that the
     * next start has to recover, because some of their logs were not closed cleanly.
     */
    Set<Path> leave(ShardTurn turn);
}
