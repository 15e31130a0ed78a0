package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.streams.ProcessorGraphs;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescription;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionGlobalStore;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionSubtopology;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a streams group gets and keeps the graph of its application's processors. */
class ProcessorGraphsTest {
    private static final BrokerConfigs WITH_PLUGIN = SingleNode.configsWith(
            ProcessorGraphs.PLUGIN_KEY, "org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin");

    private final StreamsScene scene = new StreamsScene(new MachineRun(1, WITH_PLUGIN));
    private final StreamsThread first = new StreamsThread(scene, "a", "a", null);

    @Test
    void oneMemberAtATimeIsAskedUntilTheGraphArrives() {
        StreamsThread second = new StreamsThread(scene, "b", "b", null);
        assertThat(first.beat().topologyDescriptionRequired()).isTrue();
        assertThat(second.beat().topologyDescriptionRequired()).isFalse();
        scene.run.advance(30_000);
        assertThat(second.beat().topologyDescriptionRequired()).isTrue();

        assertThat(sendGraph("b", 1)).isEqualTo(ErrorCode.NONE);

        scene.run.advance(30_000);
        assertThat(second.beat().topologyDescriptionRequired()).isFalse();
        assertThat(scene.describe().topologyDescription()).hasToString(graph().toString());
    }

    @Test
    void aNewCoordinatorAsksAgain() {
        first.beat();
        sendGraph("a", 1);

        scene.run.restart();

        assertThat(first.beat().topologyDescriptionRequired()).isTrue();
    }

    @Test
    void onlyAMemberWithTheGroupsTopologyMaySendTheGraph() {
        assertThat(sendGraph("a", 1)).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        first.beat();

        assertThat(sendGraph("stranger", 1)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(sendGraph("a", 0)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(scene.describe().topologyDescription()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void aNodeOfAnUnknownTypeIsRefused(int type) {
        first.beat();
        TopologyDescription graph = graph();
        graph.subtopologies().getFirst().nodes(List.of(node("odd", type)));

        assertThat(send("a", 1, graph)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "1, 3"})
    void aGlobalStoreNeedsASourceAndAProcessor(int sourceType, int processorType) {
        first.beat();
        TopologyDescription graph = graph();
        graph.globalStores().getFirst().source(node("in", sourceType)).processor(node("keep", processorType));

        assertThat(send("a", 1, graph)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    private ErrorCode sendGraph(String memberId, int topologyEpoch) {
        return send(memberId, topologyEpoch, graph());
    }

    private ErrorCode send(String memberId, int topologyEpoch, TopologyDescription graph) {
        var request = new StreamsGroupTopologyDescriptionUpdateRequest()
                .groupId(StreamsScene.GROUP)
                .memberId(memberId)
                .topologyEpoch(topologyEpoch)
                .topologyDescription(graph);
        var answer =
                (StreamsGroupTopologyDescriptionUpdateResponse) scene.run.ask(new StreamsCommand.KeepGraph(request));
        return ErrorCode.forCode(answer.errorCode());
    }

    private static TopologyDescription graph() {
        var source = node("source", 1).sourceTopics(List.of("input")).successors(List.of("count"));
        var count = node("count", 2).stores(List.of("counts"));
        var sink = node("sink", 3).sinkTopic("output");
        return new TopologyDescription()
                .subtopologies(List.of(
                        new TopologyDescriptionSubtopology().subtopologyId("0").nodes(List.of(source, count, sink))))
                .globalStores(List.of(
                        new TopologyDescriptionGlobalStore().source(source).processor(count)));
    }

    private static TopologyDescriptionNode node(String name, int type) {
        return new TopologyDescriptionNode().name(name).nodeType((byte) type);
    }
}
