package io.ottla.broker.data.fetchsession;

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
 *   Incremental  the partitions of the session are read, and those with new records, offsets or errors are sent.
 *                A follower's fetch usually reads only the partitions that have changed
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

    /** True if the fetch skips unchanged partitions. If not, do not call the three methods below. */
    default boolean readsNewsOnly() {
        return false;
    }

    /**
     * Called when a partition has changed while the fetch waited. Returns a new context, with the partitions to read
     * now.
     */
    default FetchContext afterChange(Function<Uuid, String> topicNames, HomeChanges changes) {
        return this;
    }

    /** Notes the result of a read that found too little. The fetch then waits for more records. */
    default void goesOnWaiting(List<? extends FetchedPartition> read) {}

    /** True if a partition of the session has changed since {@link #partitions} were chosen. */
    default boolean isChanged(HomeChanges changes) {
        return false;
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

    record Opening(
            FetchSessionCache cache, FetchSessionRequest request, List<FetchPartition> partitions, HomeChanges changes)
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

    /** @param isFirst false if the fetch has waited for changes, and now reads again */
    record Incremental(FetchSession session, int expectedEpoch, boolean isFirst, List<FetchPartition> partitions)
            implements FetchContext {
        @Override
        public boolean readsNewsOnly() {
            return session.readsNewsOnly();
        }

        @Override
        public FetchContext afterChange(Function<Uuid, String> topicNames, HomeChanges changes) {
            return new Incremental(session, expectedEpoch, false, session.toReadNext(topicNames, changes));
        }

        @Override
        public void goesOnWaiting(List<? extends FetchedPartition> read) {
            session.noteRead(read, isFirst);
        }

        @Override
        public boolean isChanged(HomeChanges changes) {
            return session.isChanged(changes);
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
            session.noteSent(fetched, isFirst);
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
