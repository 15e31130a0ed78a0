package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaBrokers;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Holds the current {@link ClusterView}. One thread follows the metadata log and publishes each new view; any thread
 * may read.
 */
public final class ClusterViews implements PartitionKnowledge, ReplicaBrokers {
    private static final int LEADERSHIPS_MAX = 1_000;

    private final Consumer<StorageFailure> onStorageFailure;
    private final BiConsumer<Uuid, Integer> onLogFailure;
    private final Consumer<TopicPartition> onLogWanted;
    private volatile ClusterView current;

    private volatile IntPredicate losesLargePackets = brokerId -> false;
    private volatile IntPredicate isUnreached = brokerId -> false;
    private volatile boolean wasRegistered;
    /** Lets partitions with equal leaderships share one object, to save memory. Emptied when full. */
    private final Map<Leadership, Leadership> leaderships = new ConcurrentHashMap<>();

    /**
     * @param onStorageFailure receives failures of data folders, possibly several for one folder, on any thread
     * @param onLogFailure receives the topic id and the partition of a log that fails although its data folder works,
     *     on any thread
     * @param onLogWanted receives the name of a log that a request needs before it is open, on any thread
     */
    public ClusterViews(
            ClusterView first,
            Consumer<StorageFailure> onStorageFailure,
            BiConsumer<Uuid, Integer> onLogFailure,
            Consumer<TopicPartition> onLogWanted) {
        this.current = first;
        this.onStorageFailure = onStorageFailure;
        this.onLogFailure = onLogFailure;
        this.onLogWanted = onLogWanted;
    }

    /** The latest view. */
    public ClusterView current() {
        return current;
    }

    /**
     * The leadership of a partition, as this broker sees it. Before this broker has registered, it may know outdated
     * in-sync replicas. So it leads no partition with several replicas yet. A stopping broker follows no leader once it
     * is out of the in-sync replicas. Its fetches would only take time from the new leaders.
     *
     * <p>A replica that a reassignment has removed follows nobody. If it is added again, the leader would take a late fetch
     * with the end of the deleted log for the progress of the new, empty one.
     */
    public Leadership leadershipOf(PartitionRegistration registration) {
        ClusterView view = current;
        if (isReplaced() || !view.hosts(registration)) {
            return leaderless(registration);
        }
        int leader = registration.leader();
        boolean leads = leader == view.nodeId();
        if (leads && registration.replicas().size() > 1) {
            if (!view.isRegistered()) {
                return leaderless(registration);
            }
            return new Leadership(
                    leader, true, registration.leaderEpoch(), standing(registration), followed(registration));
        }
        if (!leads && !registration.isr().contains(view.nodeId()) && view.isStopping()) {
            return leaderless(registration);
        }
        return shared(new Leadership(leader, leads, registration.leaderEpoch(), standing(registration), null));
    }

    /**
     * True if this broker has lost its registration, as to a process with a copy of its folders. The broker's id in the
     * metadata then means that process, so this one neither leads nor follows.
     */
    public boolean isReplaced() {
        return wasRegistered && !current.isRegistered();
    }

    /** The state of a replica that neither leads nor follows. */
    public Leadership leaderless(PartitionRegistration registration) {
        return shared(new Leadership(
                PartitionRegistration.NO_LEADER, false, registration.leaderEpoch(), standing(registration), null));
    }

    private Leadership.Standing standing(PartitionRegistration registration) {
        if (registration.replicas().size() == 1) {
            return Leadership.Standing.ALONE;
        }
        ClusterView view = current;
        return view.isRegistered() && registration.isr().contains(view.nodeId())
                ? Leadership.Standing.IN_SYNC
                : Leadership.Standing.OUT_OF_SYNC;
    }

    private Leadership shared(Leadership leadership) {
        if (leaderships.size() >= LEADERSHIPS_MAX) {
            leaderships.clear();
        }
        Leadership known = leaderships.putIfAbsent(leadership, leadership);
        return known == null ? leadership : known;
    }

    private Leadership.Followed followed(PartitionRegistration registration) {
        long lagMaxMs = (Long) current.fileConfigs().get("replica.lag.time.max.ms");
        return new Leadership.Followed(registration, this, lagMaxMs);
    }

    /**
     * Joins a recovered log with its partition's settings and leadership; empty if the partition was deleted meanwhile.
     */
    public Optional<OpenedLog> opened(RecoveredLog log, Uuid topicId, long highWatermark) {
        TopicPartition name = log.partition();
        ClusterView view = current;
        PartitionRegistration registration = view.image().topics().partition(topicId, name.partition());
        if (registration == null) {
            return Optional.empty();
        }
        TopicSettings settings = view.settingsOf(name.topic(), registration);
        Leadership leadership = leadershipOf(registration);
        return Optional.of(new OpenedLog(log, topicId, settings, leadership, highWatermark));
    }

    /** Makes {@code next} the current view. Called only by the thread that follows the metadata log. */
    public void publish(ClusterView next) {
        current = next;
        if (next.isRegistered()) {
            wasRegistered = true;
        }
    }

    @Override
    public ReplicaLocation replicaLocation(TopicPartition name) {
        return current.replicaLocation(name);
    }

    @Override
    public void logWanted(TopicPartition name) {
        onLogWanted.accept(name);
    }

    @Override
    public boolean canServe(TopicSettings settings) {
        return current.canServe(settings);
    }

    @Override
    public long epochOf(int brokerId) {
        BrokerRegistration broker = current.image().nodes().broker(brokerId);
        return broker == null ? NO_EPOCH : broker.epoch();
    }

    @Override
    public boolean isActive(int brokerId) {
        return current.image().nodes().isActive(brokerId);
    }

    @Override
    public boolean isHandingOver(int brokerId) {
        BrokerRegistration broker = current.image().nodes().broker(brokerId);
        return broker != null && broker.isHandingOver();
    }

    /** @param brokers takes the id of a broker, on any thread */
    public void findLossOfLargePacketsBy(IntPredicate brokers) {
        losesLargePackets = brokers;
    }

    @Override
    public boolean losesLargePackets(int brokerId) {
        return losesLargePackets.test(brokerId);
    }

    /** @param brokers takes the id of a broker, on any thread */
    public void findUnreachedBy(IntPredicate brokers) {
        isUnreached = brokers;
    }

    /** True if another broker is active, but has not responded to this broker for seconds. */
    public boolean isUnreached(int brokerId) {
        return isUnreached.test(brokerId);
    }

    @Override
    public boolean isOnline(int brokerId, Uuid directory) {
        return current.image().nodes().isOnline(brokerId, directory);
    }

    @Override
    public void logDirFailed(StorageFailure failure) {
        onStorageFailure.accept(failure);
    }

    @Override
    public void logFailed(Uuid topicId, int partition) {
        onLogFailure.accept(topicId, partition);
    }
}
