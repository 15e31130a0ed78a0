package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.share.flight.SharePartition;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Waits until the partitions of a fetch have enough to deliver. It has a watch on each of their shards, and adds up what
 * the watches report. Owned by the shard of the first partition, its home.
 */
final class ShareWait {
    /** A supply that ends any wait. */
    private static final int PLENTY = Integer.MAX_VALUE;

    private final ShareSession session;
    private final int minBytes;
    private final Over over;
    private final List<Watch> watches = new ArrayList<>();
    private final ShareTable home;
    private long supplyBytes;
    private boolean isOver;

    /** Called once, on the home shard. */
    @FunctionalInterface
    interface Over {
        void over(boolean timeIsUp);
    }

    ShareWait(SequencedMap<ShareTable, List<ShareTarget>> targets, ShareSession session, int minBytes, Over over) {
        this.session = session;
        this.minBytes = minBytes;
        this.over = over;
        this.home = targets.firstEntry().getKey();
        targets.forEach((table, ofTable) -> watches.add(new Watch(table, ofTable)));
    }

    void begin(long waitMs) {
        for (Watch watch : watches) {
            pass(home, watch.table, () -> watch.begin(waitMs));
        }
    }

    private void supplyChanged(long byBytes) {
        supplyBytes += byBytes;
        if (supplyBytes >= Math.max(1, minBytes)) {
            end(false);
        }
    }

    private void end(boolean timeIsUp) {
        if (!isOver) {
            isOver = true;
            watches.forEach(watch -> pass(home, watch.table, watch::stop));
            over.over(timeIsUp);
        }
    }

    /**
     * Runs a step on the shard of {@code to}. Within one shard, it runs at once. The first of many waiting fetches thus
     * takes new records before the others look, and these stay parked.
     */
    private static void pass(ShareTable from, ShareTable to, Runnable step) {
        if (from == to) {
            step.run();
        } else {
            to.shard().sendEvenIfFull(turn -> step.run());
        }
    }

    /** Watches the logs and the share partitions of one shard, which owns it. */
    final class Watch implements ProgressWaits.Waiter {
        private final ShareTable table;
        private final List<ShareTarget> targets;
        private final LedShare[] watched;
        private long reportedBytes;
        private boolean isStopped;

        private Watch(ShareTable table, List<ShareTarget> targets) {
            this.table = table;
            this.targets = targets;
            this.watched = new LedShare[targets.size()];
        }

        private void begin(long waitMs) {
            if (!isStopped) {
                List<TopicPartition> names =
                        targets.stream().map(ShareTarget::name).toList();
                table.waits().park(this, names, table.turn().nowMs() + waitMs, table.turn());
                look();
            }
        }

        /** Reports the supply if it has changed. */
        void look() {
            if (isStopped) {
                return;
            }
            long change = supply() - reportedBytes;
            if (change != 0) {
                reportedBytes += change;
                pass(table, home, () -> supplyChanged(change));
            }
        }

        private long supply() {
            long bytes = 0;
            for (int place = 0; place < targets.size(); place++) {
                ShareTarget target = targets.get(place);
                if (!session.isOpen()
                        || table.refusal(target) != ErrorCode.NONE
                        || table.overBudget(session.groupId(), target).isPresent()) {
                    return PLENTY;
                }
                watched[place] = table.load(session.groupId(), target);
                watched[place].watches().add(this);
                bytes += supplyOf(watched[place]);
            }
            return bytes;
        }

        /** The bytes that a share partition could deliver. They are measured only for a fetch that wants more than one. */
        private int supplyOf(LedShare share) {
            long offset = share.nextFetchOffset();
            if (offset == SharePartition.NO_OFFSET || (minBytes > 0 && offset >= share.boundOffset())) {
                return 0;
            }
            Optional<Arrival<Batches>> remote = share.remoteBatches();
            if (remote.isPresent()) {
                return remote.get().isReady() ? PLENTY : 0;
            }
            return minBytes <= 1
                    ? PLENTY
                    : table.failures()
                            .guardedRead(
                                    share.partition(), table.turn(), () -> measure(share, offset), error -> PLENTY);
        }

        /** Old records and those of an earlier segment end the wait, since new ones would not add to their read. */
        private int measure(LedShare share, long offset) {
            PartitionLog log = share.partition().log();
            boolean isInMemory = log.coldReads()
                    .before(offset, minBytes, ColdRead.Check.RECORDS)
                    .isEmpty();
            if (isInMemory
                    && log.read(offset, minBytes, AtLeast.ONE_BATCH, share.boundOffset()) instanceof LogSlice slice) {
                int bytes = slice.isFollowed() ? PLENTY : slice.sizeInBytes();
                slice.release();
                return bytes;
            }
            return PLENTY;
        }

        private void stop() {
            isStopped = true;
            table.waits().release(this);
            for (LedShare share : watched) {
                if (share != null) {
                    share.watches().remove(this);
                }
            }
        }

        @Override
        public boolean changed(ShardTurn turn) {
            look();
            return isStopped;
        }

        @Override
        public void expired(long nowMs) {
            pass(table, home, () -> end(true));
        }
    }
}
