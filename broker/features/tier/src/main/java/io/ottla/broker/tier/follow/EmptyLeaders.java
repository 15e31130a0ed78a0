package io.ottla.broker.tier.follow;

import io.ottla.broker.coordinator.runtime.TransactionEnd;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.LeadGate;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.remote.Era;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.batch.TransactionMarker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a broker with an empty log lead only after a look at the bucket. The log may be new because its disk was lost, or
 * because its topic is being restored. It then continues after the uploaded records. Owned by a shard.
 */
final class EmptyLeaders implements LeadGate, PartitionWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyLeaders.class);

    private final ShardBucket bucket;
    private final ClusterViews views;
    private final ShardTurn turn;
    /** The logs that need no look: they have stayed in sync since they led, or since their partition's first epoch. */
    private final Set<TopicPartition> complete = new HashSet<>();

    private final Map<TopicPartition, Leadership> postponed = new HashMap<>();
    private final Map<TopicPartition, Look> looks = new HashMap<>();

    EmptyLeaders(ShardBucket bucket, ClusterViews views, ShardTurn turn) {
        this.bucket = bucket;
        this.views = views;
        this.turn = turn;
    }

    @Override
    public Leadership admit(PartitionLog log, TopicSettings settings, Leadership decided) {
        TopicPartition name = log.partition();
        boolean wasPostponed = postponed.remove(name) != null;
        boolean isFirstEpoch = decided.epoch() == 0 && views.current().isRegistered() && !wasPostponed;
        boolean mayLackPast = settings.isTiered() && log.logStartOffset() == log.logEndOffset();
        if (!decided.inSync()) {
            complete.remove(name);
        } else if (isFirstEpoch || (decided.leads() && !mayLackPast)) {
            complete.add(name);
        } else if (decided.leads() && !complete.contains(name)) {
            postponed.put(name, decided);
            return decided.postponed();
        }
        return decided;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn now) {
        Leadership decided = postponed.get(partition.name());
        Look running = looks.get(partition.name());
        if (decided == null) {
            looks.remove(partition.name());
        } else if (running == null || running.leaderEpoch != decided.epoch()) {
            Look look = new Look(partition, decided.epoch());
            looks.put(partition.name(), look);
            look.begin();
        }
    }

    @Override
    public void gone(TopicPartition name) {
        complete.remove(name);
        postponed.remove(name);
        looks.remove(name);
    }

    /** The look at the bucket for one election. */
    private final class Look {
        private final Partition partition;
        private final int leaderEpoch;
        private int failures;

        Look(Partition partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }

        private boolean isCurrent() {
            return looks.get(partition.name()) == this;
        }

        void begin() {
            if (!isCurrent()) {
                return;
            }
            if (isElectedSinceStart()) {
                bucket.list(partition, this::listed, this::failed);
            } else {
                bucket.retry(1, turn, this::begin);
            }
        }

        /** A sole replica begins in the epoch of its lost log. New records in it would pass for the lost ones. */
        private boolean isElectedSinceStart() {
            ClusterView view = views.current();
            PartitionRegistration now = view.image()
                    .topics()
                    .partition(partition.topicId(), partition.name().partition());
            return view.isRegistered() && now != null && now.leaderEpoch() == leaderEpoch;
        }

        private void listed(RemoteListing listing) {
            Optional<RemoteSegment> newest = listing.usable().newest();
            if (!listing.faults().isEmpty()) {
                failed(listing.faults().getFirst());
            } else if (listing.highestEpoch() > leaderEpoch) {
                failed("the bucket knows the later leader epoch " + listing.highestEpoch()
                        + ". Check that no copy of this cluster uses the bucket");
            } else if (newest.isPresent()) {
                bucket.readPast(newest.get(), leaderEpoch, past -> continueAfter(past, listing), this::failed);
            } else {
                continueAfter(nothingBefore(0), listing);
            }
        }

        private void continueAfter(LogPast uploaded, RemoteListing listing) {
            long start = listing.startOfContinued(
                    new Lineage(uploaded.epochs(), partition.log().logStartOffset(), uploaded.endOffset()));
            LogPast past = start < uploaded.endOffset() ? uploaded.startingAt(start) : nothingBefore(start);
            if (isCurrent()) {
                bucket.ifOpen(partition, turn, () -> leadAfter(past));
            }
        }

        private void leadAfter(LogPast past) {
            PartitionLog log = partition.log();
            if (past.endOffset() > log.logEndOffset()) {
                if (log.isBusy() || !partition.admits(past.sizeBytes(), false, turn.nowMs())) {
                    failed("its log directory is busy or full");
                    return;
                }
                try {
                    log.continueAfter(past, turn.nowMs());
                } catch (Shortage shortage) {
                    failed(shortage.getMessage());
                    return;
                }
                LOG.info(
                        "{} has no records on this broker, and continues at offset {}, after those in tiered storage",
                        partition,
                        past.endOffset());
                abortOpenTransactions(past);
            }
            TopicPartition name = partition.name();
            complete.add(name);
            bucket.lifecycle().lead(name, partition.topicId(), partition.settings(), postponed.get(name), turn);
        }

        /**
         * These transactions had ended before the upload, and their markers are lost. A producer's next commit would take in
         * their records, even aborted ones. Those of an earlier era are left to the restore, which reports them.
         * A mirror gets the markers from its source.
         */
        private void abortOpenTransactions(LogPast past) {
            if (partition.settings().isReadOnly()
                    || past.epochs().isEmpty()
                    || past.epochs().getLast().epoch() < Era.startOf(leaderEpoch)) {
                return;
            }
            for (ProducerSnapshot.Entry producer : past.producers().entries()) {
                if (producer.transactionFirstOffset() >= 0) {
                    var abort = new TransactionMarker(false, Math.max(0, producer.coordinatorEpoch()));
                    var end = new TransactionEnd(producer.producerId(), producer.epoch(), abort, (short) 0);
                    partition.log().stage(end.batch(turn.nowMs()), AppendOrigin.COORDINATOR, leaderEpoch, turn.nowMs());
                    LOG.warn(
                            "{} aborts the transaction from offset {}. Its end was not uploaded, so it may have been committed",
                            partition,
                            producer.transactionFirstOffset());
                }
            }
        }

        private void failed(String reason) {
            if (isCurrent()) {
                bucket.tiering()
                        .warn(partition
                                + " is empty on this broker, and serves no client until tiered storage tells where it ends: "
                                + reason);
                if (bucket.tiering().isStoreMissing()) {
                    bucket.failures().lacksRemoteRecords(partition, _ -> true, turn);
                }
                bucket.retry(++failures, turn, this::begin);
            }
        }
    }

    private static LogPast nothingBefore(long offset) {
        return new LogPast(offset, offset, List.of(), new ProducerSnapshot(List.of()));
    }
}
