package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;

/** The events that a quorum member processes in {@link RaftCore#step}. */
public sealed interface RaftInput {

    /** The member starts. */
    record Start() implements RaftInput {}

    /** Nothing happened, but {@link Ready#deadlineMs} has passed. */
    record Tick() implements RaftInput {}

    /** A request or an answer of another node has come in. */
    record Received(Envelope envelope) implements RaftInput {}

    /** A request could not be sent, or its connection broke before the answer. */
    record Failed(int peer, long correlation) implements RaftInput {}

    /**
     * The process of another node has ended, as far as this node can tell. If that node was the leader, this member
     * soon stands for election. So a wrong report costs one election at most.
     */
    record Ended(int peer) implements RaftInput {}

    /**
     * This member leads, and has written records up to {@code endOffset}, exclusive. Followers may read the records
     * before this member has synced them.
     */
    record Appended(long endOffset) implements RaftInput {}

    /** The member's own log is on disk up to {@code endOffset}, exclusive. */
    record Durable(long endOffset) implements RaftInput {}

    /** A snapshot was written, and the log begins at {@code startOffset} now. */
    record Trimmed(OffsetAndEpoch snapshot, long startOffset) implements RaftInput {}

    /**
     * The leader is asked to add or remove one voter. If the leader accepts, {@link Ready#voters} has the record to
     * append. The leader does not accept while an earlier change is uncommitted.
     *
     * @param voters all voters after the change
     */
    record ChangeVoters(VoterSet voters) implements RaftInput {}

    /**
     * These voters replace all that the member knows. This is the next event after the member has installed a snapshot.
     * It also comes when the member, as the leader, has written the static voters to the log.
     */
    record KnownVoters(VoterHistory voters) implements RaftInput {}

    /** The member is shutting down, and gives up its leadership. */
    record Resign() implements RaftInput {}
}
