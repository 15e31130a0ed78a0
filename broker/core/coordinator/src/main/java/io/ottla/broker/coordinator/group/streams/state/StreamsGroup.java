package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescription;
import io.ottla.wire.record.group.StreamsGroupMetadataValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One streams group. Owned by {@link StreamsGroups}, which alone changes it. */
public final class StreamsGroup {
    /** The epoch of a new group and of its empty target. Members get this epoch while the first target is delayed. */
    static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final Map<String, StreamsMember> members = new TreeMap<>();
    private final Map<String, Tasks> targets = new TreeMap<>();
    private StreamsGroupMetadataValue metadata = new StreamsGroupMetadataValue().epoch(FIRST_EPOCH);
    private Optional<Topology> topology = Optional.empty();
    private int targetEpoch = FIRST_EPOCH;
    private long targetAtMs;

    // Derived from the members.
    private final Map<String, String> memberIdsByInstance = new HashMap<>();
    private final Map<Task, List<String>> holders = new HashMap<>();
    private long endpointsHash;

    // Lost when the coordinator moves.
    private long openedAtMs;
    private Optional<StreamsEvent.Planned> planned = Optional.empty();
    private long creationAskedAtMs;
    private List<String> creationFailures = List.of();
    private long graphAskedAtMs;
    private Optional<TopologyDescription> graph = Optional.empty();
    private Optional<String> shutdownAskedBy = Optional.empty();

    public StreamsGroup(String groupId) {
        this.groupId = groupId;
    }

    public String groupId() {
        return groupId;
    }

    public int epoch() {
        // The target is ahead only if the group's record was damaged, and skipped.
        return Math.max(metadata.epoch(), targetEpoch);
    }

    public GroupBasis basis() {
        return StreamsRecords.basis(metadata);
    }

    StreamsGroupMetadataValue metadata() {
        return metadata;
    }

    /** Empty for a new group, and if the topology's record was damaged. */
    public Optional<Topology> topology() {
        return topology;
    }

    /** The state's name in the protocol. */
    public String state() {
        if (isEmpty()) {
            return "Empty";
        }
        if (topology.isEmpty() || topology.get().epoch() != metadata.validatedTopologyEpoch()) {
            return "NotReady";
        }
        if (epoch() > targetEpoch) {
            return "Assigning";
        }
        return members().stream().allMatch(member -> member.held().hasReached(targetEpoch)) ? "Stable" : "Reconciling";
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** All members, sorted by id. */
    public Collection<StreamsMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public Optional<StreamsMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<StreamsMember> staticMember(String instanceId) {
        return Optional.ofNullable(memberIdsByInstance.get(instanceId)).map(members::get);
    }

    /** The members that have a task in any role, or are giving it up. */
    public Stream<StreamsMember> holdersOf(Task task) {
        return holders.getOrDefault(task, List.of()).stream().map(members::get);
    }

    /** The sum of the members' {@link StreamsMember#endpointHash}. */
    public long endpointsHash() {
        return endpointsHash;
    }

    public Tasks targetOf(String memberId) {
        return targets.getOrDefault(memberId, Tasks.NONE);
    }

    public int targetEpoch() {
        return targetEpoch;
    }

    /** The time at which tasks were last shared out, or the last member left; 0 if there is none. */
    public long targetAtMs() {
        return targetAtMs;
    }

    /** The time at which the first member joined; 0 if that was under an earlier coordinator. */
    public long openedAtMs() {
        return openedAtMs;
    }

    /** The last plan, if it was made for topics with this hash. */
    public Optional<TopicPlan> planFor(long topicsHash) {
        return planned.filter(last -> last.topicsHash() == topicsHash).map(StreamsEvent.Planned::plan);
    }

    /** The time of the last attempt to create the topics that the last plan lacks; 0 if there was none. */
    public long creationAskedAtMs() {
        return creationAskedAtMs;
    }

    public List<String> creationFailures() {
        return creationFailures;
    }

    /** The time at which a member was last asked for the {@link #graph}; 0 if none was. */
    public long graphAskedAtMs() {
        return graphAskedAtMs;
    }

    /** The graph of the application's processors, if a member has sent it. */
    public Optional<TopologyDescription> graph() {
        return graph;
    }

    public Optional<String> shutdownAskedBy() {
        return shutdownAskedBy;
    }

    // Changes.

    void setMetadata(StreamsGroupMetadataValue value) {
        metadata = value;
    }

    void setTopology(Optional<Topology> value) {
        topology = value;
        graph = Optional.empty();
        planned = Optional.empty();
    }

    void setTargetEpoch(int epoch, long atMs) {
        targetEpoch = epoch;
        targetAtMs = atMs;
    }

    void setTarget(String memberId, Tasks target) {
        targets.put(memberId, target);
    }

    void removeTarget(String memberId) {
        targets.remove(memberId);
    }

    /** Changes a member, which is created if it is unknown. */
    void change(String memberId, UnaryOperator<StreamsMember> change) {
        Optional<StreamsMember> before = member(memberId);
        before.ifPresent(this::forget);
        StreamsMember member = change.apply(before.orElseGet(() -> StreamsMember.joining(memberId)));
        members.put(memberId, member);
        member.profile().instanceId().ifPresent(instanceId -> memberIdsByInstance.put(instanceId, memberId));
        member.held()
                .all()
                .forEach(task -> holders.computeIfAbsent(task, free -> new ArrayList<>(1))
                        .add(memberId));
        endpointsHash += member.endpointHash();
    }

    void remove(String memberId) {
        member(memberId).ifPresent(this::forget);
        if (isEmpty()) {
            shutdownAskedBy = Optional.empty();
            planned = Optional.empty();
        }
    }

    private void forget(StreamsMember member) {
        members.remove(member.memberId());
        member.profile()
                .instanceId()
                .ifPresent(instanceId -> memberIdsByInstance.remove(instanceId, member.memberId()));
        for (Task task : member.held().all()) {
            holders.get(task).remove(member.memberId());
            holders.remove(task, List.of());
        }
        endpointsHash -= member.endpointHash();
    }

    void apply(StreamsEvent event) {
        switch (event) {
            case StreamsEvent.Opened opened -> openedAtMs = opened.atMs();
            case StreamsEvent.Planned plan -> {
                planned = Optional.of(plan);
                creationAskedAtMs = 0;
                creationFailures = List.of();
            }
            case StreamsEvent.CreationAsked asked -> creationAskedAtMs = asked.atMs();
            case StreamsEvent.CreationEnded ended -> creationFailures = ended.failures();
            case StreamsEvent.GraphAsked asked -> graphAskedAtMs = asked.atMs();
            case StreamsEvent.GraphSent sent -> graph = Optional.of(sent.graph());
            case StreamsEvent.Reported reported ->
                members.computeIfPresent(reported.memberId(), (id, member) -> member.with(reported.report()));
            case StreamsEvent.ShutdownAsked asked ->
                shutdownAskedBy = shutdownAskedBy.or(() -> Optional.of(asked.memberId()));
        }
    }
}
