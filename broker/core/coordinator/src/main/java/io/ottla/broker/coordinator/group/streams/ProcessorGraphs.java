package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.streams.state.StreamsEvent;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroups;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescription;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionGlobalStore;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionNode;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescriptionSubtopology;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.List;
import java.util.Optional;

/**
 * Takes the graph of an application's processors from a member, for tools to show. The protocol calls it the topology's
 * description (KIP-1331). Graphs live in memory only, so a new coordinator asks for them again.
 */
public record ProcessorGraphs(StreamsGroups groups, Surroundings surroundings) {
    /** Graphs are kept if this key of the broker is set. */
    public static final String PLUGIN_KEY = "group.streams.topology.description.plugin.class";

    private static final byte SOURCE = 1;
    private static final byte PROCESSOR = 2;
    private static final byte SINK = 3;

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            StreamsGroupTopologyDescriptionUpdateRequest request, long nowMs) {
        TopologyDescription graph = graph(request.topologyDescription());
        Optional<Refusal> refusal = check(request).or(() -> checkNodes(graph));
        if (refusal.isPresent()) {
            return CoordinatorDecision.reply(new StreamsGroupTopologyDescriptionUpdateResponse()
                    .errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message()));
        }
        Draft draft = new Draft(nowMs);
        draft.happens(new StreamsEvent.GraphSent(request.groupId(), graph, request.size(0)));
        return draft.reply(new StreamsGroupTopologyDescriptionUpdateResponse());
    }

    private Optional<Refusal> check(StreamsGroupTopologyDescriptionUpdateRequest request) {
        Optional<StreamsGroup> group = groups.find(request.groupId());
        if (group.isEmpty()) {
            return Optional.of(surroundings.notFound(request.groupId(), GroupType.STREAMS));
        }
        if (group.get().member(request.memberId()).isEmpty()) {
            return Optional.of(new Refusal(ErrorCode.UNKNOWN_MEMBER_ID, "The group has no such member."));
        }
        return group.get()
                .topology()
                .map(Topology::epoch)
                .filter(epoch -> epoch != request.topologyEpoch())
                .map(epoch -> new Refusal(
                        ErrorCode.INVALID_REQUEST,
                        "Topology epoch " + request.topologyEpoch()
                                + " does not match the group's current topology epoch " + epoch + "."));
    }

    private static Optional<Refusal> checkNodes(TopologyDescription graph) {
        boolean areKnown = graph.subtopologies().stream()
                .flatMap(each -> each.nodes().stream())
                .allMatch(node -> node.nodeType() >= SOURCE && node.nodeType() <= SINK);
        if (!areKnown) {
            return Optional.of(
                    new Refusal(ErrorCode.INVALID_REQUEST, "Each node must be a source, a processor or a sink."));
        }
        boolean storesFit = graph.globalStores().stream()
                .allMatch(store ->
                        store.source().nodeType() == SOURCE && store.processor().nodeType() == PROCESSOR);
        return storesFit
                ? Optional.empty()
                : Optional.of(new Refusal(
                        ErrorCode.INVALID_REQUEST, "Each global store needs one source and one processor."));
    }

    private static TopologyDescription graph(StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescription sent) {
        return new TopologyDescription()
                .subtopologies(sent.subtopologies().stream()
                        .map(each -> new TopologyDescriptionSubtopology()
                                .subtopologyId(each.subtopologyId())
                                .nodes(each.nodes().stream()
                                        .map(ProcessorGraphs::node)
                                        .toList()))
                        .toList())
                .globalStores(sent.globalStores().stream()
                        .map(each -> new TopologyDescriptionGlobalStore()
                                .source(node(each.source()))
                                .processor(node(each.processor())))
                        .toList());
    }

    /** Keeps the fields that this type of node has. */
    private static TopologyDescriptionNode node(
            StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode sent) {
        return new TopologyDescriptionNode()
                .name(sent.name())
                .nodeType(sent.nodeType())
                .sourceTopics(sent.nodeType() == SOURCE ? distinct(sent.sourceTopics()) : List.of())
                .sinkTopic(sent.nodeType() == SINK ? sent.sinkTopic() : null)
                .stores(sent.nodeType() == PROCESSOR ? distinct(sent.stores()) : List.of())
                .successors(distinct(sent.successors()));
    }

    private static List<String> distinct(List<String> names) {
        return names.stream().distinct().toList();
    }
}
