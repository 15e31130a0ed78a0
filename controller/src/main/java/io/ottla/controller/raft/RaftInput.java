package io.ottla.controller.raft;

import io.ottla.controller.image.OffsetAndEpoch;
import java.util.Optional;
import java.util.OptionalInt;

/** The events that a quorum member processes in {@link RaftCore#step}. */
public sealed interface RaftInput {

    /** Passes this event to the part that handles it. A switch over the types would make each start slower. */
    void passTo(Receivers receivers, long nowMs);

    /**
     * The member starts.
     *
     * @param committedOffset the member's records below this offset are known to be committed
     * @param forgotten present if the member may lack votes or records that it once had
     * @param timeOfDayMs milliseconds since 1970, for an {@link EpochLeap}
     */
    record Start(long committedOffset, Optional<Forgotten> forgotten, long timeOfDayMs) implements RaftInput {
        /** The start of a member that has forgotten nothing, and knows only its snapshot to be committed. */
        public Start() {
            this(0, Optional.empty(), 0);
        }

        @Override
        public void passTo(Receivers receivers, long nowMs) {
            Member member = receivers.member();
            member.committedAtStart = committedOffset;
            if (forgotten.equals(Optional.of(Forgotten.ONLY_CONTROLLER_ROLLED_BACK))
                    && member.voters().isOnlyVoter(member.self)) {
                int epoch = EpochLeap.after(member.log.lastEpoch(), member.role.epoch(), timeOfDayMs, member.random);
                member.observe(epoch, OptionalInt.empty(), nowMs);
            } else if (forgotten.isPresent()) {
                member.rollCall = Optional.of(new RollCall(member, forgotten.get(), timeOfDayMs, nowMs));
            }
            receivers.elections().start(nowMs);
        }
    }

    /** Nothing happened, but {@link Ready#deadlineMs} has passed. */
    record Tick() implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            // Each step checks the timeouts.
        }
    }

    /** A request or an answer of another node has come in. */
    record Received(Envelope envelope) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.receive(envelope, nowMs);
        }
    }

    /** A request could not be sent, or its connection broke before the answer. */
    record Failed(int peer, long correlation) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            if (receivers.member().peers.isAnswered(peer, correlation)) {
                receivers.member().pause(peer, nowMs);
                receivers.elections().unreached(peer, nowMs);
            }
        }
    }

    /**
     * The process of another node has ended, as far as this node can tell. If that node was the leader, this member
     * soon stands for election. So a wrong report costs one election at most.
     */
    record Ended(int peer) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.elections().hasEnded(peer, nowMs);
        }
    }

    /**
     * This member leads, and has written records up to {@code endOffset}, exclusive. Followers may read the records
     * before this member has synced them.
     */
    record Appended(long endOffset) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.replication().appended(endOffset);
        }
    }

    /** The member's own log is on disk up to {@code endOffset}, exclusive. */
    record Durable(long endOffset) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.replication().durable(endOffset);
        }
    }

    /** A snapshot was written, and the log begins at {@code startOffset} now. */
    record Trimmed(OffsetAndEpoch snapshot, long startOffset) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.member().log = receivers.member().log.trimmed(snapshot, startOffset);
        }
    }

    /**
     * The leader is asked to add or remove one voter. If the leader accepts, {@link Ready#voters} has the record to
     * append. The leader does not accept while an earlier change is uncommitted.
     *
     * @param voters all voters after the change
     */
    record ChangeVoters(VoterSet voters) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.replication().change(voters, nowMs);
        }
    }

    /**
     * The leader's snapshot was intact, and has replaced the log. This is the next event after the snapshot's last piece.
     *
     * @param voters the voters that replace all that the member knows
     */
    record Installed(OffsetAndEpoch snapshot, VoterHistory voters) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.replication().installed(snapshot, voters);
        }
    }

    /** The member, as the leader, has written the static voters to the log. These voters replace all that it knows. */
    record KnownVoters(VoterHistory voters) implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.member().voterHistory = voters;
        }
    }

    /** The member is shutting down, and gives up its leadership. */
    record Resign() implements RaftInput {
        @Override
        public void passTo(Receivers receivers, long nowMs) {
            receivers.member().resign(nowMs);
        }
    }
}
