package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse;
import java.util.List;
import java.util.Optional;

/**
 * Begins and ends the {@link StateJob}s of groups. A group runs one at a time, since calls to share coordinators may
 * overtake each other. Used by {@link ShareGroupPart}; changes no state itself.
 */
record StateJobs(ShareGroups groups, Surroundings surroundings) {
    /** The refusal of a request that has to wait for the running job. Clients repeat the request. */
    static final Refusal BUSY = new Refusal(
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "The offsets of the group are being changed. Try again.");

    /** The pause before heartbeats repeat a job that has failed. */
    static final int RETRY_MS = 1_000;

    private static final int CHECK_INTERVAL_MS = 60_000;

    void begin(ShareGroup group, StateJob job, Draft draft) {
        StatePartitions noted = switch (job.change()) {
            case StateJob.Restart restart -> group.states().withInitializing(restart.partitions());
            case StateJob.Restoration restoration -> group.states();
            case StateJob.Deletion deletion ->
                group.states().withDeleting(deletion.partitions().topics());
        };
        store(group, noted, draft);
        draft.happens(new ShareGroups.JobChanged(group.groupId(), Optional.of(job)));
        draft.ask(job);
        // The result gets lost if the log cannot take its records.
        int timeoutMs = surroundings.brokerValues().intValue("group.share.initialize.retry.interval.ms");
        draft.set(new ShareTimer.JobEnd(group.groupId()), draft.nowMs() + timeoutMs);
    }

    /** Begins a job, and lets the client's request wait for its end. */
    CoordinatorDecision<GroupEvent, ApiMessage> await(ShareGroup group, StateJob job, Draft draft) {
        begin(group, job, draft);
        return draft.park(waiterKey(group));
    }

    private static String waiterKey(ShareGroup group) {
        return "share " + group.groupId();
    }

    /** Ends a job, unless the group has given it up already. */
    void finished(StateJob.Result result, Draft draft) {
        StateJob job = result.job();
        ShareGroup group = groups.find(job.change().groupId()).orElse(null);
        if (group == null || group.job().orElse(null) != job) {
            return;
        }
        if (result.error() == ErrorCode.NONE) {
            succeed(group, job, draft);
        } else if (!job.isAwaited()) {
            draft.set(new ShareTimer.JobEnd(group.groupId()), draft.nowMs() + RETRY_MS);
        } else {
            fail(group, result.error(), draft);
        }
    }

    private void succeed(ShareGroup group, StateJob job, Draft draft) {
        end(group, draft);
        draft.set(new ShareTimer.Check(group.groupId()), draft.nowMs() + CHECK_INTERVAL_MS);
        PartitionSet partitions = job.change().partitions();
        switch (job) {
            case StateJob.Initialize initialize -> store(group, group.states().withInitialized(partitions), draft);
            case StateJob.Check check -> draft.happens(new ShareGroups.CheckChanged(group.groupId(), false));
            case StateJob.AlterOffsets alter -> {
                store(group, group.states().withInitialized(partitions), draft);
                draft.wake(waiterKey(group), alter.response());
            }
            case StateJob.DeleteOffsets delete -> {
                store(group, group.states().without(partitions.topics()::contains), draft);
                draft.wake(waiterKey(group), delete.response());
            }
            case StateJob.DeleteGroup delete -> {
                draft.happens(ShareRecords.noGroup(group.groupId()));
                draft.cancel(new ShareTimer.Check(group.groupId()));
                draft.wake(waiterKey(group), deleted(group, ErrorCode.NONE));
            }
        }
    }

    /** Ends the running job with an error. Its partitions stay noted, so that it can be repeated. */
    void fail(ShareGroup group, ErrorCode error, Draft draft) {
        end(group, draft);
        switch (group.job().orElseThrow()) {
            case StateJob.Initialize initialize -> {
                // The next heartbeat tries again.
            }
            case StateJob.Check check -> {
                // Likewise.
            }
            case StateJob.AlterOffsets alter ->
                draft.wake(waiterKey(group), new AlterShareGroupOffsetsResponse().errorCode(error.code()));
            case StateJob.DeleteOffsets delete ->
                draft.wake(waiterKey(group), new DeleteShareGroupOffsetsResponse().errorCode(error.code()));
            case StateJob.DeleteGroup delete -> draft.wake(waiterKey(group), deleted(group, error));
        }
    }

    private static void end(ShareGroup group, Draft draft) {
        draft.happens(new ShareGroups.JobChanged(group.groupId(), Optional.empty()));
        draft.cancel(new ShareTimer.JobEnd(group.groupId()));
    }

    private static DeleteGroupsResponse deleted(ShareGroup group, ErrorCode error) {
        return new DeleteGroupsResponse()
                .results(List.of(new DeleteGroupsResponse.DeletableGroupResult()
                        .groupId(group.groupId())
                        .errorCode(error.code())));
    }

    /** Needs no job, since share coordinators drop the states of a deleted topic by themselves. */
    void forgetDeletedTopics(Draft draft) {
        for (ShareGroup group : groups.all()) {
            store(
                    group,
                    group.states().without(id -> surroundings.topics().byId(id).isEmpty()),
                    draft);
        }
    }

    private void store(ShareGroup group, StatePartitions states, Draft draft) {
        if (!states.equals(group.states())) {
            draft.happens(ShareRecords.states(group.groupId(), states, surroundings.topics()));
        }
    }
}
