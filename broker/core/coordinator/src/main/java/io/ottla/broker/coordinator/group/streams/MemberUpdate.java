package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.state.GroupBasis;
import io.ottla.broker.coordinator.group.streams.state.MemberProfile;
import io.ottla.broker.coordinator.group.streams.state.MemberRecords;
import io.ottla.broker.coordinator.group.streams.state.MemberReport;
import io.ottla.broker.coordinator.group.streams.state.StreamsEvent;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.state.StreamsRecords;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.task.Reconciliation;
import io.ottla.broker.coordinator.group.streams.task.StickyAssignor;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides on one heartbeat of an admitted member that joins or stays. The group does not change meanwhile. */
final class MemberUpdate {
    /** The time after which a member asks again for tasks that others have yet to give up. */
    private static final int HANDOVER_POLL_MS = 500;
    /** The time that a member has to send the graph of its processors, before the next one is asked. */
    private static final int GRAPH_WAIT_MS = 30_000;

    private static final int FIRST_VERSION_WITH_GRAPHS = 1;

    private final Situation situation;
    private final StreamsGroup group;
    private final String groupId;
    private final StreamsCommand.Heartbeat heartbeat;
    private final Optional<Tasks> reported;
    /** The member before this heartbeat. A static member that comes back has its former id here. */
    private final StreamsMember before;

    private final Draft draft;
    private final HeartbeatAnswer answer;

    MemberUpdate(Situation situation, StreamsCommand.Heartbeat heartbeat, Draft draft) {
        this.situation = situation;
        this.group = situation.group();
        this.groupId = group.groupId();
        this.heartbeat = heartbeat;
        this.reported = heartbeat.reported();
        this.before = Admission.known(group, heartbeat.request())
                .orElseGet(() -> StreamsMember.joining(heartbeat.request().memberId()));
        this.draft = draft;
        this.answer = new HeartbeatAnswer(situation.settings());
    }

    /** Checks the heartbeat against the topics. A member may still name its tasks from a former, larger topic. */
    Optional<Refusal> refusal() {
        if (situation.plan() instanceof TopicPlan.Unsound unsound) {
            return Optional.of(new Refusal(ErrorCode.STREAMS_INVALID_TOPOLOGY, unsound.reason()));
        }
        return unknownSubtopology().or(this::unknownTask);
    }

    private Optional<Refusal> unknownSubtopology() {
        return HeartbeatRules.taskLists(heartbeat.request())
                .filter(tasks -> tasks != null && situation.isReady())
                .flatMap(List::stream)
                .map(StreamsGroupHeartbeatRequest.TaskIds::subtopologyId)
                .filter(id -> !situation.topology().hasSubtopology(id))
                .findFirst()
                .map(id -> new Refusal(
                        ErrorCode.INVALID_REQUEST,
                        "The member names the subtopology " + id + ", which the topology lacks."));
    }

    private Optional<Refusal> unknownTask() {
        return reported.orElse(Tasks.NONE).roles().keySet().stream()
                .filter(task -> situation.isReady() && !situation.plan().has(task))
                .filter(task -> !before.held().assigned().has(task)
                        && !before.held().revoking().has(task))
                .findFirst()
                .map(task -> new Refusal(
                        ErrorCode.INVALID_REQUEST,
                        "The member names the task " + task + ", which the topology lacks."));
    }

    StreamsGroupHeartbeatResponse decide() {
        StreamsMember member = updateProfile();
        int groupEpoch = updateGroup(member.profile());
        answer.compareTopologies(
                member.profile().placement().topologyEpoch(),
                situation.topology().epoch());
        Reconciliation reconciliation = groupEpoch > group.targetEpoch() && !delayTarget()
                ? towards(groupEpoch, newTarget(member, groupEpoch), member)
                : towards(group.targetEpoch(), group.targetOf(before.memberId()), member);
        StreamsMember after = member.with(nextStep(member, reconciliation));
        storeProgress(after);
        tellTasks(after);
        tellEndpoints(after);
        new TopicObstacles(situation, answer, draft).handle(heartbeat.mayCreate());
        askForGraph(after);
        passOnShutdown(after.memberId());
        answer.compareTags(
                after.profile().placement().tags().keySet(), heartbeat.caller().apiVersion());
        return answer.to(after);
    }

    private StreamsMember updateProfile() {
        StreamsGroupHeartbeatRequest request = heartbeat.request();
        String memberId = request.memberId();
        MemberProfile profile = before.profile().updatedBy(request, heartbeat.caller());
        boolean isBack = before.held().epoch() == HeldTasks.AWAY;
        if (isBack) {
            Departures.erase(groupId, before.memberId(), draft);
            draft.happens(MemberRecords.profile(groupId, memberId, profile));
            draft.happens(StreamsRecords.target(groupId, memberId, group.targetOf(before.memberId())));
        } else if (!profile.equals(before.profile())) {
            draft.happens(MemberRecords.profile(groupId, memberId, profile));
        }
        return new StreamsMember(
                memberId,
                profile,
                isBack ? before.held().back() : before.held(),
                before.report().updatedBy(request, reported, situation.plan()::has));
    }

    /** Returns the group's epoch, which rises if the tasks have to be shared out anew. */
    private int updateGroup(MemberProfile profile) {
        if (group.topology().isEmpty()) {
            draft.happens(StreamsRecords.topology(groupId, situation.topology()));
        }
        if (group.isEmpty()) {
            draft.happens(new StreamsEvent.Opened(groupId, draft.nowMs()));
        }
        if (situation.isPlanNew()) {
            draft.happens(new StreamsEvent.Planned(groupId, situation.topicsHash(), situation.plan()));
        }
        // A static member may come back from another host without a rebalance.
        boolean isSameMember = heartbeat.request().instanceId() != null
                ? profile.placement().equals(before.profile().placement())
                : profile.equals(before.profile());
        GroupBasis basis = situation.basis();
        if (isSameMember && basis.equals(group.basis())) {
            return group.epoch();
        }
        draft.happens(StreamsRecords.nextEpoch(group, basis));
        return group.epoch() + 1;
    }

    /** Returns true, and tells the member, if a new target has to wait. */
    private boolean delayTarget() {
        long nowMs = draft.nowMs();
        StreamsSettings settings = situation.settings();
        long initialMs = settings.initialDelayLeftMs(group.isEmpty() ? nowMs : group.openedAtMs(), nowMs);
        long intervalMs = group.isEmpty() ? 0 : settings.timing().targetDueInMs(group.targetAtMs(), nowMs);
        if (initialMs == 0 && intervalMs == 0) {
            return false;
        }
        answer.add(
                StreamsStatus.ASSIGNMENT_DELAYED,
                "Assignment delayed due to the configured "
                        + (initialMs > 0 ? "initial rebalance delay." : "assignment interval."));
        answer.expectNewsIn(Math.max(initialMs, intervalMs));
        return true;
    }

    /** Shares out all tasks, and returns the target of this member. */
    private Tasks newTarget(StreamsMember member, int epoch) {
        List<StickyAssignor.Candidate> candidates = membersWith(member)
                .map(each -> new StickyAssignor.Candidate(
                        each.memberId(),
                        each.processId(),
                        group.targetOf(each == member ? before.memberId() : each.memberId()),
                        each.report().offsets()))
                .toList();
        Map<String, Tasks> targets =
                StickyAssignor.assign(candidates, situation.plan().tasks(), situation::standbysOf);
        for (StickyAssignor.Candidate candidate : candidates) {
            Tasks target = targets.get(candidate.memberId());
            if (!target.equals(candidate.previous())) {
                draft.happens(StreamsRecords.target(groupId, candidate.memberId(), target));
            }
        }
        // A target without tasks has no time, so that the first real one need not wait for the assignment interval.
        draft.happens(StreamsRecords.targetEpoch(groupId, epoch, situation.isReady() ? draft.nowMs() : 0));
        return targets.get(member.memberId());
    }

    /** A task is active on one member at most. A process has one copy at most, since its threads share a folder. */
    private Reconciliation towards(int targetEpoch, Tasks target, StreamsMember member) {
        return new Reconciliation(
                targetEpoch,
                target,
                (task, role) -> group.holdersOf(task)
                        .filter(this::isOther)
                        .noneMatch(other -> other.processId().equals(member.processId())
                                || (role == TaskRole.ACTIVE && other.held().isActive(task))));
    }

    /**
     * Kafka Streams names its tasks only when they change. A member that loses new tasks before it has taken them sees
     * no change, so it would never confirm the revocation. It therefore keeps them until it has named them.
     */
    private HeldTasks nextStep(StreamsMember member, Reconciliation reconciliation) {
        HeldTasks next = reconciliation.next(member.held(), reported);
        boolean mayStaySilent = reported.isEmpty()
                && next.mustRevoke()
                && member.report().namedExtent() == next.assigned().extent();
        return mayStaySilent ? member.held() : next;
    }

    private void storeProgress(StreamsMember member) {
        String memberId = member.memberId();
        draft.set(
                new StreamsTimer.Session(groupId, memberId),
                draft.nowMs() + situation.settings().timing().sessionTimeoutMs());
        if (member.held().equals(before.held())) {
            return;
        }
        draft.happens(MemberRecords.held(groupId, memberId, member.held()));
        StreamsTimer revocation = new StreamsTimer.Revocation(groupId, memberId);
        if (member.held().mustRevoke()) {
            draft.set(revocation, draft.nowMs() + member.profile().rebalanceTimeoutMs());
        } else {
            draft.cancel(revocation);
        }
    }

    /** Sends the tasks when they change, and again if the member's report shows that it may have missed them. */
    private void tellTasks(StreamsMember member) {
        Tasks assigned = member.held().assigned();
        boolean areNew = heartbeat.joins() || !assigned.equals(before.held().assigned());
        int epochOfSender = heartbeat.request().memberEpoch();
        boolean knew =
                before.report().knowsTasks() && epochOfSender == before.held().epoch();
        boolean knows = !areNew
                && reported.map(tasks -> knew ? assigned.covers(tasks) : assigned.equals(tasks))
                        .orElse(knew);
        if (areNew || (reported.isPresent() && !knows)) {
            answer.assign(assigned);
            // A member that comes back with this answer's new epoch has got its tasks too.
            knows = member.held().epoch() != epochOfSender;
        }
        if (member.held().isWaiting()) {
            answer.expectNewsIn(HANDOVER_POLL_MS);
        }
        MemberReport report = member.report().knowingTasks(knows);
        if (heartbeat.joins() || !report.equals(before.report())) {
            draft.happens(new StreamsEvent.Reported(groupId, member.memberId(), report));
        }
    }

    private void tellEndpoints(StreamsMember member) {
        Endpoints endpoints = new Endpoints(situation);
        int epoch = endpoints.epochAfter(before, member);
        answer.endpointEpoch(epoch);
        if (epoch != heartbeat.request().endpointInformationEpoch()) {
            answer.endpoints(endpoints.of(membersWith(member)));
        }
    }

    private void askForGraph(StreamsMember member) {
        boolean isDue = situation.settings().keepsGraph()
                && group.graph().isEmpty()
                && Math.abs(draft.nowMs() - group.graphAskedAtMs()) >= GRAPH_WAIT_MS;
        boolean canSend = heartbeat.caller().apiVersion() >= FIRST_VERSION_WITH_GRAPHS
                && member.profile().placement().topologyEpoch()
                        == situation.topology().epoch();
        if (isDue && canSend) {
            draft.happens(new StreamsEvent.GraphAsked(groupId, draft.nowMs()));
            answer.askForGraph();
        }
    }

    private void passOnShutdown(String memberId) {
        Optional<String> askedBy = group.shutdownAskedBy();
        if (askedBy.isEmpty() && heartbeat.request().shutdownApplication()) {
            draft.happens(new StreamsEvent.ShutdownAsked(groupId, memberId));
            askedBy = Optional.of(memberId);
        }
        askedBy.ifPresent(id -> answer.add(
                StreamsStatus.SHUTDOWN_APPLICATION,
                "The member " + id + " has asked the whole application to shut down. Its log has the cause."));
    }

    /** The members after this heartbeat. */
    private Stream<StreamsMember> membersWith(StreamsMember member) {
        return Stream.concat(group.members().stream().filter(this::isOther), Stream.of(member));
    }

    private boolean isOther(StreamsMember member) {
        return !member.memberId().equals(before.memberId());
    }
}
