package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Maps the names of a shard's partitions to their states, which {@link Hosted} lists. Owned by the shard; any thread may
 * call {@link #shard}.
 *
 * <p>The table keeps these invariants:
 *
 * <ul>
 *   <li>A name has one open log at a time.
 *   <li>{@link Partition#isOnline} is true exactly if {@link #online} returns that partition.
 *   <li>All {@link #compacted} partitions are in the table.
 * </ul>
 */
public final class PartitionTable {
    /** A table moves only down this list. */
    private enum Stage {
        OPEN,
        /** Requests find no partition, but the logs can still be used. */
        CLOSING,
        /** No partition is online. */
        CLOSED
    }

    /** Ends all work on a partition that has left the table, and refuses its waiting requests with {@code error}. */
    interface Departure {
        void left(Partition partition, ErrorCode error, ShardTurn turn);
    }

    private final Shard shard;
    private final PartitionKnowledge knowledge;
    private final Map<TopicPartition, Hosted> hosted = new HashMap<>();
    private final Set<Partition> compacted = new LinkedHashSet<>();
    private final Watchers watchers = new Watchers();
    private Departure departure;
    private Stage stage = Stage.OPEN;

    PartitionTable(Shard shard, PartitionKnowledge knowledge) {
        this.shard = shard;
        this.knowledge = knowledge;
    }

    /** Called once, before the first partition is added. */
    void onDeparture(Departure listener) {
        departure = listener;
    }

    /** The owner of this table. */
    public Shard shard() {
        return shard;
    }

    /**
     * Tells {@code watcher} about the partitions that it watches: those that are online now, and all changes from now
     * on.
     */
    public void watch(PartitionWatcher watcher, ShardTurn turn) {
        watchers.add(watcher, allOnline(), turn);
    }

    Watchers watchers() {
        return watchers;
    }

    // Lookups.

    /** The partition, or null when it is missing, offline or not open yet. */
    public Partition online(TopicPartition name) {
        return stage != Stage.CLOSED && hosted.get(name) instanceof Hosted.Online online ? online.partition() : null;
    }

    /** Like {@link #online}, for a new request: null also while the table closes. */
    Partition serving(TopicPartition name) {
        return isClosing() ? null : online(name);
    }

    /** All partitions that are online, sorted by name. */
    public Collection<Partition> allOnline() {
        Map<TopicPartition, Partition> sorted = new TreeMap<>();
        hosted.forEach((name, entry) -> {
            if (entry instanceof Hosted.Online online) {
                sorted.put(name, online.partition());
            }
        });
        return sorted.values();
    }

    /**
     * All partitions that are online, unsorted. Cheaper than {@link #allOnline} for frequent work on very many
     * partitions.
     */
    public Queue<Partition> allUnsorted() {
        Queue<Partition> found = new ArrayDeque<>(hosted.size());
        for (Hosted entry : hosted.values()) {
            if (entry instanceof Hosted.Online online) {
                found.add(online.partition());
            }
        }
        return found;
    }

    /** The partitions of compacted topics. */
    public List<Partition> compacted() {
        return List.copyOf(compacted);
    }

    /** Finds a partition. If its log is still being opened, {@code receiver} is called when that is done. */
    public void find(TopicPartition name, PartitionReceiver receiver) {
        if (isClosing()) {
            receiver.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        switch (hosted.get(name)) {
            case Hosted.Online online -> receiver.found(online.partition());
            case Hosted.Offline _ -> receiver.missing(ErrorCode.KAFKA_STORAGE_ERROR);
            case Hosted.Opening opening -> opening.waiting().add(receiver);
            case null -> findUnopened(name, receiver);
        }
    }

    /**
     * Finds a partition that is open. If its log is still being opened, this fails at once with an error that makes the
     * client retry.
     */
    public void findOpen(TopicPartition name, PartitionReceiver receiver) {
        boolean toBeOpened = hosted.containsKey(name)
                ? hosted.get(name) instanceof Hosted.Opening
                : knowledge.replicaLocation(name) == PartitionKnowledge.ReplicaLocation.HERE;
        if (toBeOpened) {
            knowledge.logWanted(name);
            receiver.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        } else {
            find(name, receiver);
        }
    }

    private void findUnopened(TopicPartition name, PartitionReceiver receiver) {
        ErrorCode error = switch (knowledge.replicaLocation(name)) {
            case HERE -> ErrorCode.NONE;
            case ELSEWHERE -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
            case NOWHERE -> ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        };
        if (error == ErrorCode.NONE) {
            Hosted.Opening opening = new Hosted.Opening();
            opening.waiting().add(receiver);
            put(name, opening);
            knowledge.logWanted(name);
        } else {
            receiver.missing(error);
        }
    }

    // Changes.

    /** Adds a partition whose log has been opened. Returns the requests that have waited for the log. */
    List<PartitionReceiver> add(Partition partition) {
        Invariant.check(
                !(hosted.get(partition.name()) instanceof Hosted.Online),
                "a name has one open log at a time",
                partition);
        return put(partition.name(), new Hosted.Online(partition)) instanceof Hosted.Opening opening
                ? opening.waiting()
                : List.of();
    }

    /** Called when a partition has come online, or its settings have changed. */
    void noteCompacted(Partition partition) {
        Invariant.check(partition.isOnline(), "only a partition that is online is compacted", partition);
        if (partition.settings().log().cleanup().compacts()) {
            compacted.add(partition);
        } else {
            compacted.remove(partition);
        }
    }

    /** Marks a partition offline because its log cannot be opened. */
    void openingFailed(TopicPartition name) {
        if (hosted.get(name) instanceof Hosted.Online) {
            // The partition has moved to another log directory. Only its old directory has failed.
            return;
        }
        if (put(name, new Hosted.Offline()) instanceof Hosted.Opening opening) {
            opening.refuse(ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    /** Makes a partition unavailable until the broker restarts. The caller owns its log from now on. */
    void takeOffline(Partition partition, ShardTurn turn) {
        put(partition.name(), new Hosted.Offline());
        departure.left(partition, ErrorCode.KAFKA_STORAGE_ERROR, turn);
    }

    /** True if the name is online for another topic than {@code topicId}. */
    boolean isOfOtherTopic(TopicPartition name, Uuid topicId) {
        return hosted.get(name) instanceof Hosted.Online(Partition partition) && !partition.isOf(topicId);
    }

    /** Forgets a name. Returns its partition if that was online; the caller then owns the log. */
    Optional<Partition> remove(TopicPartition name, ShardTurn turn) {
        Hosted before = hosted.remove(name);
        release(before);
        if (before instanceof Hosted.Online(Partition partition)) {
            departure.left(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, turn);
            return Optional.of(partition);
        }
        if (before instanceof Hosted.Opening opening) {
            opening.refuse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return Optional.empty();
    }

    /** Returns the name's former state, or null. */
    private Hosted put(TopicPartition name, Hosted next) {
        Hosted before = hosted.put(name, next);
        release(before);
        if (next instanceof Hosted.Online online) {
            online.partition().setOnline(stage != Stage.CLOSED);
        }
        return before;
    }

    private void release(Hosted former) {
        if (former instanceof Hosted.Online(Partition partition)) {
            partition.setOnline(false);
            compacted.remove(partition);
        }
    }

    // The stop of the broker.

    /** True once {@link #beginClosing} was called. */
    boolean isClosing() {
        return stage != Stage.OPEN;
    }

    /** Makes {@link #find} fail from now on, while the logs can still be used. */
    void beginClosing() {
        if (stage == Stage.OPEN) {
            stage = Stage.CLOSING;
        }
    }

    /** Takes all partitions out of service, refuses their waiting requests, and passes each name to {@code whenGone}. */
    void close(Consumer<TopicPartition> whenGone) {
        Invariant.check(isClosing(), "a table refuses new requests before its logs are closed");
        stage = Stage.CLOSED;
        allUnsorted().forEach(partition -> partition.setOnline(false));
        hosted.forEach((name, entry) -> {
            switch (entry) {
                case Hosted.Online(Partition partition) -> {
                    partition.fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
                    watchers.gone(name);
                }
                case Hosted.Opening opening -> opening.refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER);
                case Hosted.Offline _ -> {}
            }
            whenGone.accept(name);
        });
    }
}
