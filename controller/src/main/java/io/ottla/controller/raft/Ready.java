package io.ottla.controller.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The tasks that {@link RaftCore#step} gives its caller. The caller does them in the order in which the components are
 * declared. A component is empty when there is nothing to do.
 *
 * @param electionState the state to write to disk before anything else
 * @param truncateTo the new end of the log. The leader lacks the records after it
 * @param snapshotPiece the bytes to write to the snapshot's file. After the last piece, the caller checks the
 *     snapshot, replaces all records in the log by it, and passes {@link RaftInput.Installed} to the core
 * @param append batches from the leader to add to the log. Once they are on disk, the caller passes {@link
 *     RaftInput.Durable} to the core
 * @param epochStart the record to append to the log, because the member has become leader
 * @param voters all voters after a change of the voters. The caller appends them to the log in a single record
 * @param highWatermark the new high watermark: all records below it are committed
 * @param messages the messages to send
 * @param deadlineMs when to call again, if no event comes earlier
 */
public record Ready(
        Optional<ElectionState> electionState,
        OptionalLong truncateTo,
        Optional<RaftMessage.SnapshotPiece> snapshotPiece,
        List<LogBatch> append,
        Optional<EpochStart> epochStart,
        Optional<VoterSet> voters,
        OptionalLong highWatermark,
        List<Envelope> messages,
        long deadlineMs) {

    public Ready {
        append = List.copyOf(append);
        messages = List.copyOf(messages);
    }

    /**
     * The first record that a leader appends in its epoch.
     *
     * @param voters the ids of all voters
     * @param grantingVoters the ids of those who voted for the leader
     */
    public record EpochStart(int epoch, int leaderId, List<Integer> voters, List<Integer> grantingVoters) {
        public EpochStart {
            voters = List.copyOf(voters);
            grantingVoters = List.copyOf(grantingVoters);
        }
    }
}
