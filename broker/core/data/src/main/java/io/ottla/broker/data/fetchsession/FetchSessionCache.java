package io.ottla.broker.data.fetchsession;

import io.ottla.controller.access.AclBook;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The fetch sessions (KIP-227) that one thread owns. A full cache evicts a session to open another one. It tries these
 * rules in order:
 *
 * <ol>
 *   <li>The session that has been idle longest is evicted, if it has been idle for more than {@link #EVICTION_MS}.
 *   <li>A follower's new session evicts the smallest session of a consumer.
 *   <li>The smallest session of the same kind, follower or consumer, is evicted if it is smaller than the new session.
 *       Sessions younger than {@link #EVICTION_MS} are spared.
 * </ol>
 *
 * <p>A session also needs heap in the {@link SessionRoom}. Only the first rule makes room there. A session that outgrows
 * the room is evicted.
 */
public final class FetchSessionCache {
    /** How long a session must be idle (rule 1) or exist (rule 3) before it can be evicted. */
    public static final long EVICTION_MS = 120_000;

    /** Consumers before followers, and small before large. The first session is the first to be evicted. */
    private static final Comparator<FetchSession> EVICTION_ORDER = (one, other) -> {
        if (one.privileged() != other.privileged()) {
            return one.privileged() ? 1 : -1;
        }
        int bySize = Integer.compare(one.filedSize(), other.filedSize());
        return bySize == 0 ? Integer.compare(one.id(), other.id()) : bySize;
    };

    private final int slots;
    private final IdRange ids;
    private final RandomGenerator random;
    private final SessionRoom room;
    private final Map<Integer, FetchSession> sessions = new HashMap<>();
    private final LinkedHashMap<Integer, FetchSession> idlestFirst = new LinkedHashMap<>();
    private final TreeSet<FetchSession> evictableByAll = new TreeSet<>(EVICTION_ORDER);
    private final TreeSet<FetchSession> evictableByFollowers = new TreeSet<>(EVICTION_ORDER);
    private long partitionCount;
    private long evictions;
    /** The ACLs at the last request. */
    private AclBook acls;

    /** The session ids that a cache may use, from {@code first}, which is above 0, up to {@code end} (exclusive). */
    public record IdRange(int first, int end) {
        /** The ids of cache {@code index} among {@code count} caches. */
        public static IdRange share(int index, int count) {
            int width = Integer.MAX_VALUE / count;
            return new IdRange(Math.max(1, index * width), index * width + width);
        }

        /** The index of the cache that has {@code sessionId}, among {@code count} caches. */
        public static int owner(int sessionId, int count) {
            return Math.clamp(sessionId / (Integer.MAX_VALUE / count), 0, count - 1);
        }
    }

    public FetchSessionCache(int slots, IdRange ids, RandomGenerator random, SessionRoom room) {
        this.room = room;
        this.slots = slots;
        this.ids = ids;
        this.random = random;
    }

    /** Makes a cache for each shard. They share the slots and the budget. */
    public static List<FetchSessionCache> ofShards(int shards, int slots, RandomGenerator random, StateBudget budget) {
        SessionRoom room = SessionRoom.in(budget);
        List<FetchSessionCache> caches = new ArrayList<>();
        for (int index = 0; index < shards; index++) {
            caches.add(new FetchSessionCache(Math.ceilDiv(slots, shards), IdRange.share(index, shards), random, room));
        }
        return List.copyOf(caches);
    }

    public int size() {
        return sessions.size();
    }

    public long partitionCount() {
        return partitionCount;
    }

    public long evictions() {
        return evictions;
    }

    /** After a change of the ACLs, lets each session read all its partitions, and so check the rights to them. */
    public void noteAcls(AclBook current) {
        if (current != acls) {
            acls = current;
            sessions.values().forEach(FetchSession::wakeAllAtNextRequest);
        }
    }

    /**
     * Returns the partitions that {@code request} reads. Updates its session, if it has one.
     *
     * @param topicNames returns the name of a topic id; null when there is no such topic
     */
    public FetchContext place(FetchSessionRequest request, Function<Uuid, String> topicNames, long nowMs) {
        if (room.ofConsumers().isBudgetShort()) {
            // Other state needs the heap of sessions whose clients have gone.
            evictIdlest(nowMs);
        }
        if (request.isFull()) {
            remove(sessions.get(request.sessionId()));
            List<FetchPartition> partitions = lastOfEach(request.partitions());
            return request.epoch() == FetchSessionRequest.FINAL_EPOCH
                    ? new FetchContext.Sessionless(partitions)
                    : new FetchContext.Opening(this, request, partitions);
        }
        FetchSession session = sessions.get(request.sessionId());
        if (session == null) {
            return new FetchContext.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.nextEpoch() != request.epoch()) {
            return new FetchContext.Refused(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.usesTopicIds() != request.usesTopicIds()) {
            return new FetchContext.Refused(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        session.update(request.partitions(), request.forgotten(), nowMs);
        if (session.size() == 0) {
            remove(session);
            return new FetchContext.Sessionless(lastOfEach(request.partitions()));
        }
        session.use(nowMs);
        if (!makeRoom(session, nowMs)) {
            evict(session);
            return new FetchContext.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        touch(session, nowMs);
        session.advanceEpoch();
        session.wakeAllAtIntervals(nowMs);
        // The alarms of a consumer's session would not tell a follower of uncommitted records.
        boolean hasAlarms = request.fromFollower() == session.privileged();
        if (!hasAlarms) {
            session.wakeAll();
        }
        return new FetchContext.Incremental(
                session, session.nextEpoch(), hasAlarms, true, 0, session.toRead(topicNames));
    }

    /** Opens a session with the partitions that were just fetched. Returns its id, or 0 if there is no room for it. */
    <P extends FetchedPartition> int tryOpen(FetchContext.Opening opening, List<P> fetched, long nowMs) {
        FetchSessionRequest request = opening.request();
        if (request.fromFollower() && opening.partitions().stream().allMatch(asked -> asked.topicName() == null)) {
            // The names of the topics decide which shard keeps the session. This broker does not know them yet, so a
            // later request opens the session.
            return FetchSessionRequest.NO_SESSION_ID;
        }
        if (sessions.size() >= slots && !evictFor(request.fromFollower(), fetched.size(), nowMs)) {
            return FetchSessionRequest.NO_SESSION_ID;
        }
        FetchSession session = new FetchSession(freeId(), request, nowMs);
        Map<FetchTarget, FetchPartition> askedOf = new HashMap<>();
        opening.partitions().forEach(partition -> askedOf.put(partition.target(), partition));
        for (P partition : fetched) {
            session.remember(askedOf.get(partition.target()), partition);
        }
        if (!makeRoom(session, nowMs)) {
            return FetchSessionRequest.NO_SESSION_ID;
        }
        sessions.put(session.id(), session);
        touch(session, nowMs);
        return session.id();
    }

    private int freeId() {
        int id;
        do {
            id = random.nextInt(ids.first(), ids.end());
        } while (sessions.containsKey(id));
        return id;
    }

    /** Tells if there is heap for what a session has grown by. */
    private boolean makeRoom(FetchSession session, long nowMs) {
        long moreBytes = session.heapBytes() - session.filedBytes();
        while (!room.of(session).fits(moreBytes)) {
            if (!evictIdlest(nowMs)) {
                return room.of(session).admits(moreBytes);
            }
        }
        return true;
    }

    private boolean evictIdlest(long nowMs) {
        if (idlestFirst.isEmpty()) {
            return false;
        }
        FetchSession idlest = idlestFirst.firstEntry().getValue();
        if (nowMs - idlest.lastUsedMs() <= EVICTION_MS) {
            return false;
        }
        evict(idlest);
        return true;
    }

    private boolean evictFor(boolean privileged, int size, long nowMs) {
        if (evictIdlest(nowMs)) {
            return true;
        }
        TreeSet<FetchSession> evictable = privileged ? evictableByFollowers : evictableByAll;
        if (evictable.isEmpty()) {
            return false;
        }
        FetchSession first = evictable.first();
        boolean lowerRank = privileged && !first.privileged();
        boolean sameRankNotLarger = privileged == first.privileged() && first.filedSize() < size;
        if (!lowerRank && !sameRankNotLarger) {
            return false;
        }
        evict(first);
        return true;
    }

    private void evict(FetchSession session) {
        remove(session);
        evictions++;
    }

    private void remove(FetchSession session) {
        if (session == null) {
            return;
        }
        session.close();
        unfile(session);
        room.of(session).add(-session.filedBytes());
        idlestFirst.remove(session.id());
        sessions.remove(session.id());
    }

    private void touch(FetchSession session, long nowMs) {
        session.use(nowMs);
        idlestFirst.remove(session.id());
        idlestFirst.put(session.id(), session);
        unfile(session);
        room.of(session).add(session.heapBytes() - session.filedBytes());
        session.fileAs(session.size(), session.heapBytes());
        partitionCount += session.filedSize();
        boolean settled = nowMs - session.createdMs() > EVICTION_MS;
        if (settled || !session.privileged()) {
            evictableByFollowers.add(session);
        }
        if (settled) {
            evictableByAll.add(session);
        }
    }

    /** Removes a session from both sorted sets. They are sorted by its filed size, which may change only after this. */
    private void unfile(FetchSession session) {
        partitionCount -= session.filedSize();
        evictableByFollowers.remove(session);
        evictableByAll.remove(session);
    }

    /** Removes duplicates. A partition that is named twice keeps its first place and its last values. */
    private static List<FetchPartition> lastOfEach(List<FetchPartition> partitions) {
        if (partitions.size() < 2) {
            return partitions;
        }
        LinkedHashMap<FetchTarget, FetchPartition> unique = LinkedHashMap.newLinkedHashMap(partitions.size());
        partitions.forEach(partition -> unique.put(partition.target(), partition));
        return unique.size() == partitions.size() ? partitions : new ArrayList<>(unique.values());
    }
}
