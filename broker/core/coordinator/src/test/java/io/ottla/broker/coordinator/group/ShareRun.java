package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.share.StateCalls;
import io.ottla.broker.coordinator.group.share.StateJob;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A share group on a {@link MachineRun}, with share coordinators that answer when the test lets them. */
final class ShareRun implements ShareStates {
    static final String GROUP = "workers";

    final MachineRun run;
    final Uuid jobs;
    final Map<SharePartitionKey, ShareState> states = new LinkedHashMap<>();

    /** The partitions whose share coordinator is out of reach. */
    final Set<Integer> failing = new HashSet<>();

    /** Whether summaries come from a deposed coordinator that knows no state. */
    boolean hidesStates;

    private final Map<String, Integer> epochs = new HashMap<>();

    ShareRun() {
        this(new MachineRun(1));
    }

    ShareRun(MachineRun run) {
        this.run = run;
        this.jobs = run.createTopic("jobs", 2);
    }

    ShareGroupHeartbeatResponse join(String memberId, String... topics) {
        return heartbeat(memberId, 0, List.of(topics));
    }

    ShareGroupHeartbeatResponse heartbeat(String memberId) {
        return heartbeat(memberId, epochs.get(memberId), null);
    }

    ShareGroupHeartbeatResponse leave(String memberId) {
        return heartbeat(memberId, -1, null);
    }

    ShareGroupHeartbeatResponse heartbeat(String memberId, int epoch, List<String> topics) {
        var response = (ShareGroupHeartbeatResponse) run.ask(
                1,
                new ShareGroupHeartbeatRequest()
                        .groupId(GROUP)
                        .memberId(memberId)
                        .memberEpoch(epoch)
                        .subscribedTopicNames(topics));
        epochs.put(memberId, response.memberEpoch());
        return response;
    }

    /** Lets a first member join, and get all partitions of {@code jobs}. */
    ShareGroupHeartbeatResponse settle(String memberId) {
        join(memberId, "jobs");
        finishJobs();
        return heartbeat(memberId);
    }

    static List<Integer> partitions(ShareGroupHeartbeatResponse response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    ShareGroupDescribeResponse.DescribedGroup describe() {
        return ((ShareGroupDescribeResponse) run.ask(1, new ShareGroupDescribeRequest().groupIds(List.of(GROUP))))
                .groups()
                .getFirst();
    }

    List<Long> startOffsets() {
        return states.values().stream().map(ShareState::startOffset).toList();
    }

    void finishJobs() {
        while (!run.effects.isEmpty()) {
            finish(run.effects.removeFirst());
        }
    }

    void finish(Effect job) {
        StateCalls.start((StateJob) job, this, run::report);
    }

    @Override
    public void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<StateAnswer<Void>> then) {
        if (states.containsKey(key) && states.get(key).stateEpoch() > stateEpoch) {
            then.accept(StateAnswer.failed(ErrorCode.FENCED_STATE_EPOCH));
        } else {
            then.accept(change(key, () -> states.put(key, new ShareState(stateEpoch, startOffset, List.of()))));
        }
    }

    @Override
    public void delete(SharePartitionKey key, Consumer<StateAnswer<Void>> then) {
        then.accept(change(key, () -> states.remove(key)));
    }

    private StateAnswer<Void> change(SharePartitionKey key, Runnable change) {
        if (failing.contains(key.partition())) {
            return StateAnswer.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        change.run();
        return StateAnswer.DONE;
    }

    @Override
    public void read(SharePartitionKey key, int leaderEpoch, Consumer<StateAnswer<ShareState>> then) {
        throw new AssertionError("only leaders read states");
    }

    @Override
    public void write(SharePartitionKey key, StateWrite write, Consumer<StateAnswer<Void>> then) {
        throw new AssertionError("only leaders write states");
    }

    @Override
    public void summary(SharePartitionKey key, Consumer<StateAnswer<StateSummary>> then) {
        ShareState state = hidesStates ? null : states.get(key);
        then.accept(StateAnswer.of(
                state == null ? StateSummary.NONE : new StateSummary(state.stateEpoch(), 0, state.startOffset(), 0)));
    }
}
