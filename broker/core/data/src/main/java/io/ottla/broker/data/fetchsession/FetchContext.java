package io.ottla.broker.data.fetchsession;

import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Gather;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One fetch request in its session: the partitions to read, and then the answer.
 *
 * <pre>
 *   Refused      the session does not exist, or the request is out of turn: nothing is read, and an error is sent
 *   Sessionless  all partitions of the request are read and sent
 *   Opening      all partitions of the request are read and sent, and a session is opened if the cache has room
 *   Incremental  the partitions that are due are read, and those with new records, offsets or errors are sent
 * </pre>
 */
public sealed interface FetchContext {
    /** The partitions to read, in the order in which they share the bytes of the response. */
    List<FetchPartition> partitions();

    /**
     * Returns the answer to send, once the partitions are read. Call this once, on the thread that owns the
     * {@link FetchSessionCache}.
     */
    <P extends FetchedPartition> FetchAnswer<P> answer(List<P> fetched, long nowMs);

    /** Returns the answer to a throttled client, without records. The session continues as if nothing had been read. */
    <P extends FetchedPartition> FetchAnswer<P> answerWithNothing();

    /** True if the session has further partitions, which sleep. */
    default boolean hasSleepers() {
        return false;
    }

    /** The longest time for which the fetch should wait for its first record, whatever the client allows. */
    default long waitMsMax(long nowMs) {
        return Long.MAX_VALUE;
    }

    /** Returns this context with all partitions of the session. */
    default FetchContext withAll(Function<Uuid, String> topicNames) {
        return this;
    }

    /**
     * The alarm that a read must set if it finds a partition {@linkplain FetchedPartition#atEnd at its end}. Null if
     * the fetch has to watch the partition by itself.
     *
     * @param wiring that of the shard that owns the partition
     */
    default PartitionAlarm alarmOf(FetchTarget target, ShardWiring wiring) {
        return null;
    }

    /** Notes the result of a read that found too little. Runs {@code resume} on the home shard when an alarm rings. */
    default void await(List<? extends FetchedPartition> read, Gather.Home home, Runnable resume) {}

    /** Returns the context for the read that follows a wait. */
    default FetchContext afterWait(Function<Uuid, String> topicNames) {
        return this;
    }

    record Refused(ErrorCode error) implements FetchContext {
        @Override
        public List<FetchPartition> partitions() {
            return List.of();
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answer(List<P> fetched, long nowMs) {
            return answerWithNothing();
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answerWithNothing() {
            return FetchAnswer.failed(error, FetchSessionRequest.NO_SESSION_ID);
        }
    }

    record Sessionless(List<FetchPartition> partitions) implements FetchContext {
        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answer(List<P> fetched, long nowMs) {
            return FetchAnswer.of(FetchSessionRequest.NO_SESSION_ID, fetched);
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answerWithNothing() {
            return FetchAnswer.of(FetchSessionRequest.NO_SESSION_ID, List.of());
        }
    }

    record Opening(FetchSessionCache cache, FetchSessionRequest request, List<FetchPartition> partitions)
            implements FetchContext {
        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answer(List<P> fetched, long nowMs) {
            int sessionId = cache.tryOpen(this, fetched, nowMs);
            return FetchAnswer.of(sessionId, fetched);
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answerWithNothing() {
            return FetchAnswer.of(FetchSessionRequest.NO_SESSION_ID, List.of());
        }
    }

    /**
     * @param hasAlarms false if all partitions of the session are read, and none falls asleep
     * @param isFirst false if the fetch has waited, and now reads again
     * @param rereadCount the number of partitions in the reads between the first and this one
     */
    record Incremental(
            FetchSession session,
            int expectedEpoch,
            boolean hasAlarms,
            boolean isFirst,
            int rereadCount,
            List<FetchPartition> partitions)
            implements FetchContext {
        @Override
        public boolean hasSleepers() {
            return partitions.size() < session.size();
        }

        @Override
        public long waitMsMax(long nowMs) {
            return session.waitMsMax(nowMs);
        }

        @Override
        public FetchContext withAll(Function<Uuid, String> topicNames) {
            session.wakeAll();
            return new Incremental(session, expectedEpoch, hasAlarms, isFirst, rereadCount, session.toRead(topicNames));
        }

        @Override
        public PartitionAlarm alarmOf(FetchTarget target, ShardWiring wiring) {
            return hasAlarms ? session.alarmOf(target, wiring) : null;
        }

        @Override
        public void await(List<? extends FetchedPartition> read, Gather.Home home, Runnable resume) {
            if (hasAlarms && !isOvertaken()) {
                letSleep(read);
                session.await(home, resume);
            }
        }

        @Override
        public FetchContext afterWait(Function<Uuid, String> topicNames) {
            if (isOvertaken()) {
                // The changes belong to the later request.
                return this;
            }
            // A fetch that waits for many bytes reads again at each alarm. At some point, watching all is cheaper.
            int reread = isFirst ? 0 : rereadCount + partitions.size();
            boolean keepsAlarms = hasAlarms && !session.isClosed() && reread <= session.size();
            if (!keepsAlarms) {
                session.wakeAll();
            }
            return new Incremental(session, expectedEpoch, keepsAlarms, false, reread, session.toRead(topicNames));
        }

        /** Only the first read of a fetch notes a follower's progress. After a later one, the next fetch does that. */
        private void letSleep(List<? extends FetchedPartition> read) {
            if (hasAlarms && (isFirst || !session.privileged())) {
                session.letSleep(read);
            }
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answer(List<P> fetched, long nowMs) {
            if (isOvertaken()) {
                return FetchAnswer.failed(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session.id());
            }
            List<P> news = new ArrayList<>(fetched.size());
            for (P partition : fetched) {
                if (session.noteFetched(partition)) {
                    news.add(partition);
                }
            }
            letSleep(fetched);
            return FetchAnswer.of(session.id(), news);
        }

        @Override
        public <P extends FetchedPartition> FetchAnswer<P> answerWithNothing() {
            return isOvertaken()
                    ? FetchAnswer.failed(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session.id())
                    : FetchAnswer.of(session.id(), List.of());
        }

        /** True if the client sent another request in this session before this one was answered. */
        private boolean isOvertaken() {
            return session.nextEpoch() != expectedEpoch;
        }
    }
}
