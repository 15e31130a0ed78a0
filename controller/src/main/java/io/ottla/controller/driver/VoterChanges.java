package io.ottla.controller.driver;

import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Adds, removes and updates voters, one at a time. Only the leader does this. The checks and their order are Kafka's,
 * but Kafka also removes a voter that the others need. Owned by the controller's thread.
 *
 * <pre>
 *   Add: reachable, supports kraft.version, caught up ─► record in the log ─► committed: answer
 *   Remove: most others have caught up ─► record in the log ─► committed: answer
 *   Update: record in the log, answer. For a static voter, a note in memory replaces the record
 * </pre>
 *
 * <p>A request to add a voter may ask for an answer before the commit. A removed voter becomes an observer. Only
 * another request makes it a voter again.
 */
final class VoterChanges {
    private static final ApiError DONE = new ApiError(ErrorCode.NONE, null);
    private static final ApiError NOT_LEADING = new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);

    private final Quorum quorum;
    private final QuorumNetwork network;
    private final int requestMs;
    private Optional<Pending> pending = Optional.empty();

    /** @param requestMs how long a request waits for its change, before it is answered with a timeout */
    VoterChanges(Quorum quorum, QuorumNetwork network, int requestMs) {
        this.quorum = quorum;
        this.network = network;
        this.requestMs = requestMs;
    }

    /**
     * The change that is under way.
     *
     * @param untilMs the time on the quorum's clock at which the request times out
     * @param endOffset the offset after the record of the change; empty until the record is written
     * @param reply answers the request; does nothing if the request was answered before the commit
     */
    private record Pending(
            VoterChange change, int epoch, long untilMs, OptionalLong endOffset, Consumer<ApiError> reply) {}

    void take(VoterEvent.ForLeader event, long nowMs) throws IOException {
        switch (event) {
            case VoterEvent.Requested requested -> begin(requested.change(), requested.reply(), nowMs);
            case VoterEvent.Reached reached -> {
                if (pending.isPresent()
                        && pending.get().endOffset().isEmpty()
                        && pending.get().change() instanceof VoterChange.Add add
                        && add.voter().key().equals(reached.voter())) {
                    add(add, reached.kraftVersions(), nowMs);
                }
            }
        }
    }

    /**
     * Answers the change that is under way, if it is committed or has taken too long. Called in each turn of the
     * controller's thread, after the staged records are synced.
     */
    void settle(long nowMs) {
        endLostLeadership();
        if (pending.isPresent() && isCommitted(pending.get())) {
            end(DONE);
        } else if (pending.isPresent()
                && quorum.clock().at(nowMs) >= pending.get().untilMs()) {
            end(new ApiError(ErrorCode.REQUEST_TIMED_OUT, null));
        }
    }

    /**
     * Answers the change that is under way, if this node no longer leads. Must run before the next message is handled.
     * That message may commit a new leader's record at the offset of the change. The change would then look committed.
     */
    void endLostLeadership() {
        if (pending.isPresent()
                && !(quorum.isLeader() && quorum.epoch() == pending.get().epoch())) {
            end(isCommitted(pending.get()) ? DONE : NOT_LEADING);
        }
    }

    private boolean isCommitted(Pending change) {
        return change.endOffset().isPresent()
                && quorum.highWatermark() >= change.endOffset().getAsLong();
    }

    /** The time of day by which {@link #settle} must be called again. */
    long nextDeadlineMs() {
        return pending.map(change -> quorum.clock().settableMs(change.untilMs()))
                .orElse(Long.MAX_VALUE);
    }

    /** Answers the change that is under way when the controller stops. */
    void stop() {
        if (pending.isPresent()) {
            end(NOT_LEADING);
        }
    }

    private void end(ApiError result) {
        Consumer<ApiError> reply = pending.orElseThrow().reply();
        pending = Optional.empty();
        reply.accept(result);
    }

    private void begin(VoterChange change, Consumer<ApiError> reply, long nowMs) throws IOException {
        Optional<ApiError> refusal = refusal(change, nowMs);
        if (refusal.isPresent()) {
            reply.accept(refusal.get());
            return;
        }
        long untilMs = quorum.clock().at(nowMs) + requestMs;
        pending = Optional.of(new Pending(change, quorum.epoch(), untilMs, OptionalLong.empty(), reply));
        VoterSet voters = quorum.voters();
        switch (change) {
            case VoterChange.Add add -> network.askKRaftVersions(add.voter());
            case VoterChange.Remove remove ->
                write(voters.without(remove.voter().id()), true, nowMs);
            case VoterChange.Update update -> {
                if (quorum.kraftVersion() > 0) {
                    write(voters.with(update.voter()), false, nowMs);
                } else {
                    quorum.reported(update.voter());
                    end(DONE);
                }
            }
        }
    }

    private Optional<ApiError> refusal(VoterChange change, long nowMs) {
        if (!quorum.isLeader()) {
            return Optional.of(NOT_LEADING);
        }
        if (pending.isPresent()) {
            return Optional.of(tryLater("Another change of the voters is under way."));
        }
        if (!quorum.hasCommittedInItsEpoch()) {
            return Optional.of(
                    tryLater("The leader does not know yet if an earlier change of the voters is committed."));
        }
        if (quorum.kraftVersion() == 0 && !(change instanceof VoterChange.Update)) {
            return Optional.of(new ApiError(
                    ErrorCode.UNSUPPORTED_VERSION, "The voters can be changed only if kraft.version is at least 1."));
        }
        if (!quorum.areVotersCommitted()) {
            return Optional.of(tryLater("The latest change of the voters is not committed yet."));
        }
        return switch (change) {
            case VoterChange.Add add -> refusalToAdd(add.voter().key());
            case VoterChange.Remove remove -> refusalToRemove(remove.voter(), nowMs);
            case VoterChange.Update update -> refusalToUpdate(update.voter());
        };
    }

    private static ApiError tryLater(String message) {
        return new ApiError(ErrorCode.REQUEST_TIMED_OUT, message + " Try again later.");
    }

    private Optional<ApiError> refusalToAdd(ReplicaKey voter) {
        return quorum.voters().ids().contains(voter.id())
                ? Optional.of(new ApiError(ErrorCode.DUPLICATE_VOTER, "Node " + voter.id() + " is a voter already."))
                : Optional.empty();
    }

    private Optional<ApiError> refusalToRemove(ReplicaKey voter, long nowMs) {
        if (!quorum.voters().isVoter(voter)) {
            return Optional.of(new ApiError(
                    ErrorCode.VOTER_NOT_FOUND,
                    "Node " + voter.id() + " with directory id " + voter.directoryId() + " is no voter."));
        }
        if (quorum.voters().size() == 1) {
            return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, "The only voter cannot be removed."));
        }
        return quorum.canSpare(voter.id(), nowMs)
                ? Optional.empty()
                : Optional.of(
                        tryLater("Without node " + voter.id() + ", too few voters are running and have caught up."));
    }

    private Optional<ApiError> refusalToUpdate(Voter voter) {
        if (!supports(new VersionRange(voter.minKRaftVersion(), voter.maxKRaftVersion()))) {
            return Optional.of(new ApiError(ErrorCode.INVALID_REQUEST, null));
        }
        return quorum.voters().isVoter(voter.key())
                ? Optional.empty()
                : Optional.of(new ApiError(ErrorCode.VOTER_NOT_FOUND, null));
    }

    private boolean supports(VersionRange levels) {
        return levels.lowest() <= quorum.kraftVersion() && levels.highest() >= quorum.kraftVersion();
    }

    /** Goes on with an addition, once the new voter has answered or could not be reached. */
    private void add(VoterChange.Add add, Optional<VersionRange> levels, long nowMs) throws IOException {
        ReplicaKey key = add.voter().key();
        if (levels.isEmpty()) {
            end(new ApiError(ErrorCode.REQUEST_TIMED_OUT, "Node " + key.id() + " cannot be reached."));
        } else if (!supports(levels.get())) {
            end(new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "Node " + key.id() + " does not support level " + quorum.kraftVersion() + " of kraft.version."));
        } else if (!quorum.isCaughtUp(key, nowMs)) {
            end(new ApiError(
                    ErrorCode.REQUEST_TIMED_OUT, "Node " + key.id() + " does not have the whole metadata log yet."));
        } else {
            Voter voter =
                    new Voter(key, add.voter().endpoints(), (short) levels.get().lowest(), (short)
                            levels.get().highest());
            write(quorum.voters().with(voter), add.isAnsweredWhenCommitted(), nowMs);
        }
    }

    private void write(VoterSet voters, boolean isAnsweredWhenCommitted, long nowMs) throws IOException {
        OptionalLong endOffset = quorum.changeVoters(voters, nowMs);
        Pending change = pending.orElseThrow();
        if (endOffset.isEmpty()) {
            end(tryLater("The voters cannot be changed now."));
            return;
        }
        if (!isAnsweredWhenCommitted) {
            change.reply().accept(DONE);
        }
        Consumer<ApiError> atCommit = isAnsweredWhenCommitted ? change.reply() : committed -> {};
        pending = Optional.of(new Pending(change.change(), change.epoch(), change.untilMs(), endOffset, atCommit));
    }
}
