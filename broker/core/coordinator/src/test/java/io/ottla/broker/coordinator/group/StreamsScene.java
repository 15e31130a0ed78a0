package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.streams.HeartbeatAnswer;
import io.ottla.broker.coordinator.group.streams.HeartbeatRules;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.stream.Stream;

/** For tests: a coordinator with one streams group. Its subtopology 0 reads {@code input} and has a changelog. */
final class StreamsScene {
    static final String GROUP = "app";
    static final int SESSION_MS = 45_000;
    static final int REBALANCE_MS = 20_000;

    final MachineRun run;
    boolean mayCreate = true;

    StreamsScene() {
        this(new MachineRun(1));
    }

    StreamsScene(MachineRun run) {
        this.run = run;
        configure("assignment.interval.ms", "0");
    }

    static StreamsScene withTasks(int count) {
        StreamsScene scene = new StreamsScene();
        scene.run.createTopic("input", count);
        scene.run.createTopic("changelog", count);
        return scene;
    }

    static StreamsGroupHeartbeatRequest.Topology topology() {
        return new StreamsGroupHeartbeatRequest.Topology()
                .epoch(1)
                .subtopologies(List.of(new Subtopology()
                        .subtopologyId("0")
                        .sourceTopics(List.of("input"))
                        .stateChangelogTopics(List.of(new TopicInfo().name("changelog")))));
    }

    void configure(String key, String value) {
        run.configureGroup(GROUP, "streams." + key, value);
    }

    /** Lets a member join, in a process of its own. */
    StreamsThread join(String memberId) {
        StreamsThread thread = new StreamsThread(this, memberId, memberId, null);
        thread.beat();
        return thread;
    }

    /** Lets the members send enough heartbeats for any handover. */
    static void settle(StreamsThread... threads) {
        for (int round = 0; round < 6; round++) {
            Stream.of(threads).forEach(StreamsThread::beat);
        }
    }

    StreamsGroupHeartbeatResponse send(StreamsGroupHeartbeatRequest request) {
        GroupCommand.Caller caller =
                new GroupCommand.Caller("client", "/127.0.0.1", (short) 1, GroupCommand.Caller.ALL_TOPICS);
        return HeartbeatRules.check(request)
                .map(HeartbeatAnswer::refused)
                .orElseGet(() -> (StreamsGroupHeartbeatResponse)
                        run.ask(new StreamsCommand.Heartbeat(caller, request, topic -> mayCreate)));
    }

    ErrorCode errorOf(StreamsGroupHeartbeatRequest request) {
        return ErrorCode.forCode(send(request).errorCode());
    }

    DescribedGroup describe() {
        return describe(run.machine);
    }

    DescribedGroup describe(GroupMachine machine) {
        GroupCommand.Caller caller = new GroupCommand.Caller("admin", "", (short) 1, GroupCommand.Caller.ALL_TOPICS);
        var request = new GroupCommand.Request<>(caller, new StreamsGroupDescribeRequest().groupIds(List.of(GROUP)));
        var reply =
                (Outcome.Reply<ApiMessage>) machine.decide(request, run.nowMs).outcome();
        return ((StreamsGroupDescribeResponse) reply.response()).groups().getFirst();
    }

    List<String> memberIds() {
        return describe().members().stream()
                .map(StreamsGroupDescribeResponse.Member::memberId)
                .toList();
    }
}
