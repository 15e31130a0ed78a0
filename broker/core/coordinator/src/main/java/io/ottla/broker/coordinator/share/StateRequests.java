package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.share.StateCommand.Delete;
import io.ottla.broker.coordinator.share.StateCommand.Initialize;
import io.ottla.broker.coordinator.share.StateCommand.Read;
import io.ottla.broker.coordinator.share.StateCommand.Request;
import io.ottla.broker.coordinator.share.StateCommand.Summarize;
import io.ottla.broker.coordinator.share.StateCommand.Write;
import io.ottla.broker.coordinator.share.StateEvent.Deletion;
import io.ottla.broker.coordinator.share.StateEvent.Snapshot;
import io.ottla.broker.coordinator.share.StateEvent.Update;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.storage.Invariant;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Decides on requests about share partitions. Reads the states, but does not change them. */
final class StateRequests {
    private final Map<SharePartitionKey, StoredState> states;
    private final Predicate<SharePartitionKey> exists;
    private final int updatesPerSnapshot;

    /** @param exists tells if the cluster has the partition */
    StateRequests(
            Map<SharePartitionKey, StoredState> states, Predicate<SharePartitionKey> exists, int updatesPerSnapshot) {
        this.states = states;
        this.exists = exists;
        this.updatesPerSnapshot = updatesPerSnapshot;
    }

    CoordinatorDecision<StateEvent, StateAnswer<?>> decide(Request<?> request, long nowMs) {
        if (request.key().partition() < 0) {
            return negative("partition id");
        }
        if (!exists.test(request.key())) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        StoredState state = states.get(request.key());
        return switch (request) {
            case Write write -> state == null ? uninitialized("Write") : write(state, write.change(), nowMs);
            case Read read -> state == null ? uninitialized("Read") : read(state, read.leaderEpoch(), nowMs);
            case Initialize initialize -> initialize(state, initialize, nowMs);
            case Delete delete -> done(state == null ? List.of() : List.of(new Deletion(delete.key())));
            case Summarize summarize ->
                CoordinatorDecision.reply(StateAnswer.of(state == null ? StateSummary.NONE : state.summary()));
        };
    }

    /** @param state null if there is none yet */
    private static CoordinatorDecision<StateEvent, StateAnswer<?>> initialize(
            StoredState state, Initialize request, long nowMs) {
        if (request.stateEpoch() < 0) {
            return negative("state epoch");
        }
        if (state == null) {
            return done(List.of(emptySnapshot(request, 0, 0, nowMs)));
        }
        if (request.stateEpoch() < state.stateEpoch()) {
            return refused(ErrorCode.FENCED_STATE_EPOCH);
        }
        boolean isRestoration = request.stateEpoch() == ShareStates.RESTORED_EPOCH && request.startOffset() == 0;
        if (request.stateEpoch() == state.stateEpoch()
                && (isRestoration || request.startOffset() == ShareStates.UNKNOWN)) {
            // The request is a repetition. With a new start, the group could skip records, or get them all again.
            return done(List.of());
        }
        return done(List.of(emptySnapshot(
                request, state.snapshot().epoch() + 1, state.progress().leaderEpoch(), nowMs)));
    }

    private static Snapshot emptySnapshot(Initialize request, int epoch, int leaderEpoch, long nowMs) {
        int completeCount = request.startOffset() == ShareStates.UNKNOWN ? ShareStates.UNKNOWN : 0;
        var progress = new Progress(leaderEpoch, ShareStates.UNKNOWN, request.startOffset(), completeCount, List.of());
        return new Snapshot(request.key(), epoch, request.stateEpoch(), progress, nowMs, nowMs);
    }

    private CoordinatorDecision<StateEvent, StateAnswer<?>> read(StoredState state, int leaderEpoch, long nowMs) {
        Progress progress = state.progress();
        if (leaderEpoch < 0) {
            return negative("leader epoch");
        }
        if (leaderEpoch < progress.leaderEpoch()) {
            return refused(ErrorCode.FENCED_LEADER_EPOCH);
        }
        List<StateEvent> fence = leaderEpoch == progress.leaderEpoch()
                ? List.of()
                : List.of(change(state, progress.updateForLeader(leaderEpoch), nowMs));
        return CoordinatorDecision.reply(
                fence,
                StateAnswer.of(new ShareState(
                        state.stateEpoch(), progress.startOffset(), progress.batches(), progress.logEpoch())));
    }

    private CoordinatorDecision<StateEvent, StateAnswer<?>> write(StoredState state, StateWrite write, long nowMs) {
        if (write.leaderEpoch() < 0) {
            return negative("leader epoch");
        }
        if (write.stateEpoch() < 0) {
            return negative("state epoch");
        }
        if (write.leaderEpoch() < state.progress().leaderEpoch()) {
            return refused(ErrorCode.FENCED_LEADER_EPOCH);
        }
        if (write.stateEpoch() < state.stateEpoch()) {
            return refused(ErrorCode.FENCED_STATE_EPOCH);
        }
        return done(List.of(
                switch (write.kind()) {
                    case PLAIN, IN_EPOCH -> change(state, state.progress().updateFor(write), nowMs);
                    case REPLACEMENT -> state.nextSnapshot(state.progress().replacedBy(write), nowMs, nowMs);
                }));
    }

    private StateEvent change(StoredState state, Progress update, long nowMs) {
        Progress now = state.progress();
        Invariant.check(update.leaderEpoch() >= now.leaderEpoch(), "a fenced leader stays fenced", state.key());
        Invariant.check(update.startOffset() >= now.startOffset(), "no update lowers the start offset", state.key());
        return state.updates() < updatesPerSnapshot
                ? new Update(state.key(), state.snapshot().epoch(), update)
                : state.nextSnapshot(now.after(update), nowMs, nowMs);
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> done(List<StateEvent> events) {
        return CoordinatorDecision.reply(events, StateAnswer.DONE);
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> refused(ErrorCode error) {
        return CoordinatorDecision.reply(StateAnswer.failed(error));
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> negative(String field) {
        return invalid("The " + field + " cannot be a negative number.");
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> uninitialized(String operation) {
        return invalid(operation + " operation on uninitialized share partition not allowed.");
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> invalid(String message) {
        return CoordinatorDecision.reply(StateAnswer.failed(ErrorCode.INVALID_REQUEST, message));
    }
}
