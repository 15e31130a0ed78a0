package io.ottla.broker.data.fetchsession;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The partitions that one client fetches, and what it was last told about each. A fetch reads them in order. A
 * partition moves to the end when its records were sent, so that the first partitions cannot fill every response. Owned
 * by the thread of the {@link FetchSessionCache}.
 */
final class FetchSession {
    /** A session without partitions, with its places in the cache. */
    private static final int EMPTY_BYTES = 600;

    private static final int PARTITION_BYTES = 240;
    /** A partition's place in {@link FollowerReads}. */
    private static final int DUE_BYTES = 48;
    /** The hash tables keep their size when partitions are forgotten. */
    private static final int SLOT_BYTES = 16;
    /** Each request brings its own copy of a topic's name, and a partition may refer to several of them. */
    private static final int NAME_CHAR_BYTES = 4;

    private final int id;
    private final boolean privileged;
    private final boolean usesTopicIds;
    private final long createdMs;
    private final LinkedHashMap<FetchTarget, Tracked> partitions = new LinkedHashMap<>();
    /**
     * Chooses the partitions that a follower's fetches read, usually only those that may have news. Null for consumers,
     * and for followers that send no topic ids. Their fetches read all partitions.
     */
    private final FollowerReads reads;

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
        this.reads = privileged && usesTopicIds ? new FollowerReads() : null;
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
                + (long) size() * (reads == null ? PARTITION_BYTES : PARTITION_BYTES + DUE_BYTES)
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

    void update(List<FetchPartition> changed, List<FetchTarget> forgotten, HomeChanges changes) {
        for (FetchPartition partition : changed) {
            Tracked tracked = track(partition.target());
            // A known name is kept. After a deletion, the client then gets UNKNOWN_TOPIC_OR_PARTITION, not
            // UNKNOWN_TOPIC_ID.
            String known = tracked.asked == null ? null : tracked.asked.topicName();
            if (privileged && tracked.asked != null && startsOver(tracked.asked, partition)) {
                tracked.highWatermark = -1;
            }
            tracked.asked = known == null ? partition : partition.named(known);
            noteDue(tracked.asked, changes);
        }
        for (FetchTarget target : forgotten) {
            if (partitions.remove(target) != null) {
                nameChars -= target.topicName().length();
            }
            if (reads != null) {
                reads.forget(target);
            }
        }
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

    private void noteDue(FetchPartition partition, HomeChanges changes) {
        if (reads != null) {
            reads.add(partition, changes);
        }
    }

    /** Adds a partition to a new session. {@code sent} is its part of the answer that opens the session. */
    void remember(FetchPartition asked, FetchedPartition sent, HomeChanges changes) {
        noteDue(asked, changes);
        Tracked tracked = track(asked.target());
        tracked.asked = asked.told(sent.highWatermark());
        tracked.highWatermark = sent.highWatermark();
        tracked.logStartOffset = sent.logStartOffset();
    }

    /** Finds or adds a partition. */
    private Tracked track(FetchTarget target) {
        Tracked tracked = partitions.get(target);
        if (tracked == null) {
            tracked = new Tracked();
            partitions.put(target, tracked);
            nameChars += target.topicName().length();
            peakSize = Math.max(peakSize, size());
        }
        return tracked;
    }

    /**
     * True if fetches read only partitions that may have news. If not, do not call {@link #toReadNext}, {@link
     * #isChanged} or {@link #noteRead}.
     */
    boolean readsNewsOnly() {
        return reads != null && reads.isAtHome();
    }

    /** The partitions that a new fetch reads. */
    List<FetchPartition> toRead(Function<Uuid, String> topicNames, HomeChanges changes, long nowMs) {
        return asked(reads == null ? Optional.empty() : reads.first(changes, nowMs), topicNames, changes);
    }

    /** The partitions that a waiting fetch reads after a change. */
    List<FetchPartition> toReadNext(Function<Uuid, String> topicNames, HomeChanges changes) {
        return asked(reads.next(changes), topicNames, changes);
    }

    /** True if one of the session's partitions has changed since the last fetch chose what to read. */
    boolean isChanged(HomeChanges changes) {
        return reads.isChanged(partitions.keySet(), changes);
    }

    private List<FetchPartition> asked(
            Optional<Set<FetchTarget>> some, Function<Uuid, String> topicNames, HomeChanges changes) {
        List<Tracked> chosen = new ArrayList<>(some.map(Set::size).orElse(partitions.size()));
        if (some.isPresent()) {
            // The set may also contain changed partitions that this session does not fetch.
            some.get().retainAll(partitions.keySet());
            some.get().forEach(target -> chosen.add(partitions.get(target)));
        } else {
            chosen.addAll(partitions.values());
        }
        List<FetchPartition> asked = new ArrayList<>(chosen.size());
        for (Tracked tracked : chosen) {
            if (tracked.asked.topicName() == null) {
                String name = topicNames.apply(tracked.asked.target().topicId());
                if (name != null) {
                    tracked.asked = tracked.asked.named(name);
                    noteDue(tracked.asked, changes);
                }
            }
            asked.add(tracked.asked);
        }
        return asked;
    }

    /**
     * Notes the result of a read that found too little to answer the fetch.
     *
     * @param isFirst whether this was the fetch's first read
     */
    void noteRead(List<? extends FetchedPartition> read, boolean isFirst) {
        for (FetchedPartition partition : read) {
            Tracked tracked = partitions.get(partition.target());
            reads.read(
                    partition.target(),
                    tracked == null || partition.isWithheld() || isNews(tracked, partition),
                    isFirst);
        }
    }

    /**
     * Remembers the partitions that the next fetch must read. Called after each answer. If the answer had records, it
     * may have had no room for more. The next fetch then reads all partitions of {@code read} again.
     */
    void noteSent(List<? extends FetchedPartition> read, boolean isFirst) {
        if (reads == null) {
            return;
        }
        boolean hasRecords = false;
        for (FetchedPartition partition : read) {
            hasRecords |= partition.recordsSizeInBytes() > 0;
        }
        for (FetchedPartition partition : read) {
            if (partition.recordsSizeInBytes() > 0) {
                reads.moveToEnd(partition.target());
            }
            reads.read(
                    partition.target(),
                    hasRecords || partition.isWithheld() || partition.failed() || partition.redirects(),
                    isFirst);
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
            partitions.remove(fetched.target());
            partitions.put(fetched.target(), tracked);
        }
        return news;
    }

    private static final class Tracked {
        private FetchPartition asked;
        private long highWatermark = -1;
        private long logStartOffset = -1;
    }
}
