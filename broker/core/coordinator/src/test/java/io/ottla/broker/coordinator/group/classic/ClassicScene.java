package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.LeaveGroupRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * For tests: a classic group {@code g} and its clients in virtual time. Writes each request, answer and log record as a
 * line of text.
 *
 * <pre>{@code
 *   0 a join waits                      client a sent JoinGroup at 0 ms, and has no answer yet
 *   3 a <- a#1 generation 2 range ...   its answer at 3 ms: the member id, and the group's generation and protocol
 *   4 b heartbeat -> fine               client b sent Heartbeat, and was answered at once, without an error
 *   5 log: generation 2 consumer ...    the coordinator wrote a record with the group's state
 * }</pre>
 *
 * <p>The line of a log record shows the generation, the protocol's type and name, the leader, and each member's
 * assignment. A missing value is shown as {@code -}. Member ids have running numbers. The id of a static member begins
 * with its instance id, as in {@code i-s#1}.
 */
final class ClassicScene {
    private final SceneText text = new SceneText();
    private final FakeRuntime runtime;
    private long ids;
    private long nowMs;

    ClassicScene(ClassicSettings settings) {
        runtime = new FakeRuntime(settings, () -> new UUID(0, ++ids), this::noteRecord);
    }

    private void noteRecord(GroupEvent event) {
        event.record().ifPresent(record -> text.line(nowMs, "log: " + text.of(record)));
    }

    /** A scene without delay for the first rebalance and without size limit. */
    static ClassicScene quick() {
        return new ClassicScene(settings(Integer.MAX_VALUE, 0));
    }

    static ClassicSettings settings(int maxSize, int initialRebalanceDelayMs) {
        return new ClassicSettings(maxSize, initialRebalanceDelayMs, 6_000, 1_800_000);
    }

    ClassicGroup group() {
        return find().orElseThrow();
    }

    ClassicGroups groups() {
        return runtime.groups();
    }

    Optional<ClassicGroup> find() {
        return runtime.groups().find(TestMember.GROUP);
    }

    long nowMs() {
        return nowMs;
    }

    /** Returns the lines written since the last call. */
    String transcript() {
        return text.take();
    }

    /** Checks that {@link #transcript} returns these lines. */
    void expect(String expected) {
        assertThat(transcript()).isEqualTo(expected);
    }

    void join(TestMember member) {
        asked(member, "join", member.joinVersion, runtime.joinGroup().decide(runtime.groups(), member.join(), nowMs));
    }

    /** Joins as current clients do. A new member first gets an id, and then joins again with this id. */
    void joinFully(TestMember member) {
        boolean isNew = member.memberId.isEmpty() && member.instanceId == null;
        join(member);
        if (isNew && member.joinVersion >= 4) {
            join(member);
        }
    }

    /** @param assignments an assignment for each short member id, such as {@code a#1=x b#2=y} */
    void sync(TestMember member, String assignments) {
        asked(
                member,
                "sync",
                5,
                new SyncGroup().decide(runtime.groups(), member.sync(text.byMemberId(assignments)), nowMs));
    }

    void heartbeat(TestMember member) {
        asked(member, "heartbeat", 4, new Heartbeat().decide(runtime.groups(), member.heartbeat(), nowMs));
    }

    void leave(TestMember member) {
        asked(member, "leave", 5, runtime.leaveGroup().decide(runtime.groups(), member.leave(), nowMs));
    }

    void leave(TestMember member, int version, LeaveGroupRequest request) {
        asked(
                member,
                "leave",
                version,
                runtime.leaveGroup().decide(runtime.groups(), new Request<>(member.caller(version), request), nowMs));
    }

    /** Makes the members a stable group. Each member's assignment is its own name. */
    void settle(TestMember... members) {
        for (TestMember member : members) {
            joinFully(member);
        }
        advance(0);
        List<String> assignments = new ArrayList<>();
        for (TestMember member : members) {
            assignments.add(member.memberId + '=' + member.name);
        }
        for (TestMember member : members) {
            sync(member, member.leads ? String.join(" ", assignments) : "");
        }
        transcript();
    }

    void advance(long ms) {
        long untilMs = nowMs + ms;
        while (true) {
            OptionalLong next = runtime.nextTimerMs();
            if (next.isEmpty() || next.getAsLong() > untilMs) {
                break;
            }
            nowMs = Math.max(nowMs, next.getAsLong());
            runtime.fireOne(nowMs);
        }
        nowMs = untilMs;
    }

    /** Simulates a new coordinator, which loads the group from the log. Waiting requests get no answer. */
    void moveCoordinator() {
        moveCoordinator(runtime.settings());
    }

    void moveCoordinator(ClassicSettings newSettings) {
        runtime.move(newSettings, nowMs);
    }

    List<TimerCommand.Key> timersSet() {
        return runtime.timersSet();
    }

    private void asked(
            TestMember member, String what, int version, CoordinatorDecision<GroupEvent, ApiMessage> decision) {
        boolean waits = decision.outcome() instanceof Outcome.Park<ApiMessage>;
        if (waits) {
            text.line(nowMs, member.name + ' ' + what + " waits");
        }
        String arrow = waits ? " <- " : ' ' + what + " -> ";
        runtime.carryOut(
                decision, response -> text.line(nowMs, member.name + arrow + answered(member, version, response)));
    }

    private String answered(TestMember member, int version, ApiMessage response) {
        ByteBuffer bytes = ByteBuffer.allocate(response.size(version));
        response.write(new WireWriter(bytes), version);
        member.learn(response);
        return text.of(response);
    }
}
