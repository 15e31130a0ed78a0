package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;

/**
 * The messages between members of the quorum: KRaft's requests and answers, without fields that only the wire needs.
 *
 * <pre>
 *   Vote           a candidate asks for a vote; a pre-vote asks whether it would get one
 *   BeginEpoch     a leader announces that it was elected
 *   EndEpoch       a leader announces that it resigns
 *   Fetch          a follower asks for the records after its last one, and so tells how far it has come
 *   FetchSnapshot  a follower asks for a piece of a snapshot, since the log lacks the records that it needs next
 * </pre>
 */
public sealed interface RaftMessage {
    /** The epoch of the sender. */
    int epoch();

    /** A request. The other node sends one {@link Answer} to it. */
    sealed interface Request extends RaftMessage {}

    /** An answer. If the sender knows the leader of its epoch, the answer has the leader's id. */
    sealed interface Answer extends RaftMessage {
        OptionalInt leaderId();
    }

    /**
     * @param logEnd the end of the candidate's log; a voter whose own log ends later refuses
     * @param voterIds the nodes that may have a vote by that log, for the {@link RollCall}
     */
    record Vote(int epoch, ReplicaKey candidate, OffsetAndEpoch logEnd, boolean isPreVote, List<Integer> voterIds)
            implements Request {
        public Vote {
            voterIds = List.copyOf(voterIds);
        }

        /** A request that names no voters, as Kafka's. */
        public Vote(int epoch, ReplicaKey candidate, OffsetAndEpoch logEnd, boolean isPreVote) {
            this(epoch, candidate, logEnd, isPreVote, List.of());
        }
    }

    record VoteAnswer(int epoch, OptionalInt leaderId, boolean isGranted) implements Answer {}

    record BeginEpoch(int epoch, int leader) implements Request {}

    record BeginEpochAnswer(int epoch, OptionalInt leaderId) implements Answer {}

    /** @param successors the other voters, the one with the longest log first */
    record EndEpoch(int epoch, int leader, List<Integer> successors) implements Request {
        public EndEpoch {
            successors = List.copyOf(successors);
        }
    }

    record EndEpochAnswer(int epoch, OptionalInt leaderId) implements Answer {}

    /**
     * @param logEnd the end of the follower's log. All records before it are on the follower's disk
     * @param highWatermark the follower's high watermark, or {@link #UNTOLD}. If the leader's high watermark is higher,
     *     the leader answers at once
     */
    record Fetch(int epoch, ReplicaKey replica, OffsetAndEpoch logEnd, long highWatermark, FetchLimits limits)
            implements Request {
        /** The high watermark of followers that do not tell theirs. */
        public static final long UNTOLD = Long.MAX_VALUE;
    }

    /** The answer of a member that does not lead the epoch of the fetch. */
    record FetchRefused(int epoch, OptionalInt leaderId) implements Answer {}

    /**
     * Records from the end of the follower's log on.
     *
     * @param fromOffset the end of the follower's log
     * @param highWatermark {@link #UNKNOWN} until the leader has committed a record of its epoch. Before that, the
     *     leader may have a lower high watermark than the follower. A Kafka follower would then end its process
     * @param maxBytes the size that the follower allows for the batches
     * @param batches may be empty; {@link RaftCore} leaves them out, and its caller adds them from the log
     */
    record Records(
            int epoch, OptionalInt leaderId, long fromOffset, long highWatermark, int maxBytes, List<LogBatch> batches)
            implements Answer {
        public static final long UNKNOWN = -1;

        public Records {
            batches = List.copyOf(batches);
        }
    }

    /**
     * The follower has to fetch a snapshot first. The leader's log no longer has the follower's next records, or the
     * follower is new.
     */
    record SnapshotFirst(int epoch, OptionalInt leaderId, OffsetAndEpoch snapshot) implements Answer {}

    /** @param maxBytes the size that the follower allows for the piece */
    record FetchSnapshot(int epoch, ReplicaKey replica, OffsetAndEpoch snapshot, long position, int maxBytes)
            implements Request {}

    /**
     * A piece of a snapshot.
     *
     * @param size the whole snapshot's size in bytes
     * @param bytes empty at first; the caller of {@link RaftCore} adds them from the file
     */
    record SnapshotPiece(
            int epoch, OptionalInt leaderId, OffsetAndEpoch snapshot, long size, long position, ByteBuffer bytes)
            implements Answer {}

    /** The leader does not have the snapshot any more, so the follower asks for records again. */
    record SnapshotGone(int epoch, OptionalInt leaderId) implements Answer {}

    /**
     * The follower knows of committed records that the leader's log lacks. One of the two nodes has lost records, and
     * neither can tell which. {@link Diverging} or {@link SnapshotFirst} would ask the follower to delete committed
     * records, and a Kafka follower would then end its process. So the leader sends neither.
     */
    record Contradiction(int epoch, OptionalInt leaderId) implements Answer {}

    /**
     * The follower's log differs from the leader's, so the follower has to cut off the end of its log.
     *
     * @param end the end of the follower's last epoch in the leader's log. If the leader has no records of that epoch,
     *     this is the end of the last epoch before it. The logs are the same at most up to this end
     */
    record Diverging(int epoch, OptionalInt leaderId, OffsetAndEpoch end) implements Answer {}
}
