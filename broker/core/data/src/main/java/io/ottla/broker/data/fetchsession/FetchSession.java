package io.ottla.broker.data.fetchsession;

import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Gather;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The partitions that one client fetches, and what it was last told about each. A fetch reads those that are due, in order. A
 * partition moves to the end when its records were sent, so that the first partitions cannot fill every response. Owned
 * by the thread of the {@link FetchSessionCache}.
 */
final class FetchSession {
    /**
     * The leader notes a follower's progress only in partitions that a fetch reads. In an idle partition, the last note
     * could be so old that the follower counts as out of sync after the first new record.
     */
    static final long FOLLOWER_READS_ALL_MS = 2_000;

    /** Some news comes without a change of the partition, such as a follower in the consumer's rack. */
    static final long CONSUMER_READS_ALL_MS = 10_000;

    /** See {@link #waitMsMax}. */
    static final long FIRST_WAIT_AFTER_DROP_MS = 5;

    private static final Comparator<Tracked> IN_ORDER = Comparator.comparingLong(tracked -> tracked.rank);

    /** A session without partitions, with its places in the cache. */
    private static final int EMPTY_BYTES = 700;

    /** A partition with its alarm. */
    private static final int PARTITION_BYTES = 350;
    /** The hash tables keep their size when partitions are forgotten. */
    private static final int SLOT_BYTES = 16;
    /** Each request brings its own copy of a topic's name, and a partition may refer to several of them. */
    private static final int NAME_CHAR_BYTES = 4;

    private final int id;
    private final boolean privileged;
    private final boolean usesTopicIds;
    private final long createdMs;
    private final LinkedHashMap<FetchTarget, Tracked> partitions = new LinkedHashMap<>();
    /** The partitions that the next read includes. Those that are no longer due leave the list before that read. */
    private final List<Tracked> due = new ArrayList<>();

    private final SessionInbox inbox = new SessionInbox();
    private long nextRank;
    /** From this time on, a request reads all partitions. */
    private long readAllMs;

    /** The last time at which a consumer has dropped a partition whose records it held. */
    private long droppedMs;

    /** The partitions that were dropped like that, less those that were added since. */
    private int dropped;

    private boolean isClosed;

    /** The epoch the next request must carry. */
    private int nextEpoch = FetchSessionRequest.epochAfter(FetchSessionRequest.INITIAL_EPOCH);

    private long lastUsedMs;

    /**
     * The number of partitions when the cache last sorted this session for eviction. The cache keeps its sessions
     * sorted by this number. So only the cache may change it.
     */
    private int filedSize;
    /** The heap that the cache has counted for this session. */
    private long filedBytes;

    private long nameChars;
    private int peakSize;

    FetchSession(int id, FetchSessionRequest request, long nowMs) {
        this.id = id;
        this.privileged = request.fromFollower();
        this.usesTopicIds = request.usesTopicIds();
        this.createdMs = nowMs;
        this.lastUsedMs = nowMs;
        this.readAllMs = nowMs + readAllEveryMs();
    }

    int id() {
        return id;
    }

    boolean privileged() {
        return privileged;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    long createdMs() {
        return createdMs;
    }

    long lastUsedMs() {
        return lastUsedMs;
    }

    int nextEpoch() {
        return nextEpoch;
    }

    int size() {
        return partitions.size();
    }

    int filedSize() {
        return filedSize;
    }

    /** An estimate of the heap that the session takes. */
    long heapBytes() {
        return EMPTY_BYTES
                + (long) size() * PARTITION_BYTES
                + (long) peakSize * SLOT_BYTES
                + nameChars * NAME_CHAR_BYTES;
    }

    long filedBytes() {
        return filedBytes;
    }

    void fileAs(int size, long bytes) {
        filedSize = size;
        filedBytes = bytes;
    }

    void use(long nowMs) {
        lastUsedMs = nowMs;
    }

    void advanceEpoch() {
        nextEpoch = FetchSessionRequest.epochAfter(nextEpoch);
    }

    void update(List<FetchPartition> changed, List<FetchTarget> forgotten, long nowMs) {
        for (FetchPartition partition : changed) {
            Tracked tracked = track(partition.target());
            if (tracked.asked == null && dropped > 0) {
                dropped--;
            }
            // A known name is kept. After a deletion, the client then gets UNKNOWN_TOPIC_OR_PARTITION, not
            // UNKNOWN_TOPIC_ID.
            String known = tracked.asked == null ? null : tracked.asked.topicName();
            if (privileged && tracked.asked != null && startsOver(tracked.asked, partition)) {
                tracked.highWatermark = -1;
            }
            tracked.asked = known == null ? partition : partition.named(known);
            tracked.holdsRecords = false;
            wake(tracked);
        }
        if (!forgotten.isEmpty()) {
            forget(forgotten, nowMs);
        }
    }

    private void forget(List<FetchTarget> forgotten, long nowMs) {
        List<Tracked> gone = new ArrayList<>();
        for (FetchTarget target : forgotten) {
            Tracked tracked = partitions.remove(target);
            if (tracked != null) {
                nameChars -= target.topicName().length();
                tracked.isDue = false;
                gone.add(tracked);
                if (tracked.holdsRecords && !privileged) {
                    droppedMs = nowMs;
                    dropped++;
                }
            }
        }
        cancelAlarms(gone);
    }

    /**
     * The longest useful wait for records. Java's consumer before 4.0 drops a partition from its session while it holds
     * records of that partition. It cannot add the partition again until its fetch of the others returns, and those may
     * be idle.
     *
     * <p>So a fetch waits no longer than the time since the drop: 5, 5, 10, 20 ms and so on. Beyond the first 5 ms, that
     * at most doubles the consumer's time for the records that it holds. A partition that stays paused costs eight empty
     * responses, with the default {@code fetch.max.wait.ms}.
     */
    long waitMsMax(long nowMs) {
        return dropped == 0 ? Long.MAX_VALUE : Math.max(FIRST_WAIT_AFTER_DROP_MS, nowMs - droppedMs);
    }

    /** Ends the session. A fetch that is under way goes on without alarms. */
    void close() {
        isClosed = true;
        cancelAlarms(partitions.values());
        inbox.wake();
    }

    boolean isClosed() {
        return isClosed;
    }

    private static void cancelAlarms(Collection<Tracked> of) {
        PartitionAlarm.cancelAll(of.stream()
                .map(tracked -> tracked.alarm)
                .filter(Objects::nonNull)
                .toList());
    }

    /**
     * True if a follower has gone back in the partition, or follows in another leader epoch. The follower may have
     * ignored the last high watermark. So the next answer must repeat it.
     */
    private static boolean startsOver(FetchPartition before, FetchPartition now) {
        return now.currentLeaderEpoch() != before.currentLeaderEpoch()
                || now.fetchOffset() < before.fetchOffset()
                || now.lastFetchedEpoch() < before.lastFetchedEpoch();
    }

    /** Adds a partition to a new session. {@code sent} is its part of the answer that opens the session. */
    void remember(FetchPartition asked, FetchedPartition sent) {
        Tracked tracked = track(asked.target());
        wake(tracked);
        tracked.asked = asked.told(sent.highWatermark());
        tracked.highWatermark = sent.highWatermark();
        tracked.logStartOffset = sent.logStartOffset();
        tracked.holdsRecords = sent.recordsSizeInBytes() > 0;
    }

    /** Finds or adds a partition. */
    private Tracked track(FetchTarget target) {
        Tracked tracked = partitions.get(target);
        if (tracked == null) {
            tracked = new Tracked();
            tracked.rank = nextRank++;
            partitions.put(target, tracked);
            nameChars += target.topicName().length();
            peakSize = Math.max(peakSize, size());
        }
        return tracked;
    }

    private void wake(Tracked tracked) {
        tracked.isDue = true;
        if (!tracked.isListed) {
            tracked.isListed = true;
            due.add(tracked);
        }
    }

    void wakeAll() {
        partitions.values().forEach(this::wake);
    }

    /** Makes all partitions due, if the last time was long ago. Called when a request arrives. */
    void wakeAllAtIntervals(long nowMs) {
        if (nowMs >= readAllMs) {
            readAllMs = nowMs + readAllEveryMs();
            wakeAll();
        }
    }

    void wakeAllAtNextRequest() {
        readAllMs = Long.MIN_VALUE;
    }

    private long readAllEveryMs() {
        return privileged ? FOLLOWER_READS_ALL_MS : CONSUMER_READS_ALL_MS;
    }

    /** The partitions that are due, with those that have changed since the last call. */
    List<FetchPartition> toRead(Function<Uuid, String> topicNames) {
        inbox.endWait();
        for (FetchTarget changed = inbox.poll(); changed != null; changed = inbox.poll()) {
            Tracked tracked = partitions.get(changed);
            if (tracked != null) {
                wake(tracked);
            }
        }
        due.removeIf(Tracked::unlistUnlessDue);
        due.sort(IN_ORDER);
        List<FetchPartition> asked = new ArrayList<>(due.size());
        for (Tracked tracked : due) {
            if (tracked.asked.topicName() == null) {
                tracked.asked = tracked.asked.named(
                        topicNames.apply(tracked.asked.target().topicId()));
            }
            asked.add(tracked.asked);
        }
        return asked;
    }

    /** The alarm of a partition, which the shard of {@code wiring} owns. Null if the client has forgotten the partition. */
    PartitionAlarm alarmOf(FetchTarget target, ShardWiring wiring) {
        Tracked tracked = partitions.get(target);
        if (tracked == null || isClosed) {
            return null;
        }
        if (tracked.alarm == null) {
            tracked.alarm = new PartitionAlarm(wiring.shard(), wiring.waits(), target, inbox, privileged);
        }
        return tracked.alarm;
    }

    /** Runs {@code resume} when a partition has changed since {@link #toRead}, or the session is closed. */
    void await(Gather.Home home, Runnable resume) {
        inbox.await(home, resume);
        if (isClosed) {
            inbox.wake();
        }
    }

    /** Lets the partitions sleep that a read has found at their end, unless the client has yet to hear of their offsets. */
    void letSleep(List<? extends FetchedPartition> read) {
        for (FetchedPartition partition : read) {
            Tracked tracked = partition.atEnd() ? partitions.get(partition.target()) : null;
            if (tracked != null && !isNews(tracked, partition)) {
                tracked.isDue = false;
            }
        }
    }

    private static boolean isNews(Tracked tracked, FetchedPartition fetched) {
        return fetched.redirects()
                || fetched.failed()
                || fetched.recordsSizeInBytes() > 0
                || tracked.highWatermark != fetched.highWatermark()
                || tracked.logStartOffset != fetched.logStartOffset();
    }

    /** Notes what an answered fetch has read of a partition. Returns true if this is news for the client. */
    boolean noteFetched(FetchedPartition fetched) {
        Tracked tracked = partitions.get(fetched.target());
        if (tracked == null) {
            return true;
        }
        boolean news = isNews(tracked, fetched);
        // After an error, the next answer must be sent even if it equals the one before the error.
        tracked.highWatermark = fetched.failed() ? -1 : fetched.highWatermark();
        tracked.logStartOffset = fetched.logStartOffset();
        tracked.asked = tracked.asked.told(fetched.highWatermark());
        if (fetched.recordsSizeInBytes() > 0) {
            tracked.rank = nextRank++;
            tracked.holdsRecords = true;
        }
        return news;
    }

    private static final class Tracked {
        private FetchPartition asked;
        private long highWatermark = -1;
        private long logStartOffset = -1;
        /** The place in the order of reading. */
        private long rank;
        /** Null until the partition is read within the session. */
        private PartitionAlarm alarm;

        /** True if the client has got records, and has not asked for the next ones yet. */
        private boolean holdsRecords;

        private boolean isDue;
        /** True while the partition is in {@link FetchSession#due}. */
        private boolean isListed;

        private boolean unlistUnlessDue() {
            isListed = isDue;
            return !isDue;
        }
    }
}
