package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionGlobalStore;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a broker whose settings name Kafka's plug-in for descriptions of topologies (KIP-1331). */
class TopologyDescriptionTest {
    private static final String GROUP = "app";
    private static final byte AVAILABLE = 3;
    private static final byte SOURCE = 1;
    private static final byte PROCESSOR = 2;
    private static final byte SINK = 3;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aMembersDescriptionIsShownOnRequest(TargetKind kind, @TempDir Path folder) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .with(
                        "group.streams.topology.description.plugin.class",
                        "org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin");
        try (Target target = kind.create(settings)) {
            target.start();
            try (RawStreamsGroup group = new RawStreamsGroup(target, GROUP)) {
                group.found("a");

                assertThat(send(group, "", description(1))).isEqualTo(Errors.INVALID_REQUEST);
                assertThat(List.of(withNode(0), withNode(4), withStore(SINK, PROCESSOR), withStore(SOURCE, SINK)))
                        .allSatisfy(wrong -> assertThat(send(group, "a", wrong)).isEqualTo(Errors.INVALID_REQUEST));
                assertThat(send(group, "a", withStore(SOURCE, PROCESSOR))).isEqualTo(Errors.NONE);
                assertThat(send(group, "a", description(1))).isEqualTo(Errors.NONE);

                assertThat(group.describe().topologyDescriptionStatus()).isEqualTo(AVAILABLE);
                assertThat(group.describe().topologyDescription())
                        .hasToString(description(1).toString());
                var unasked = (StreamsGroupDescribeResponseData) group.ask(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        1,
                        new StreamsGroupDescribeRequestData().setGroupIds(List.of(GROUP)));
                assertThat(unasked.groups().getFirst().topologyDescription()).isNull();
                // Only Ottla limits the size.
                assertThat(send(group, "a", description(3_000)))
                        .isEqualTo(
                                kind == TargetKind.OTTLA
                                        ? Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED
                                        : Errors.NONE);
            }
        }
    }

    private static Errors send(RawStreamsGroup group, String memberId, TopologyDescription description) {
        var request = new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setTopologyDescription(description);
        var answer = (StreamsGroupTopologyDescriptionUpdateResponseData)
                group.ask(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, request);
        return Errors.forCode(answer.errorCode());
    }

    private static TopologyDescription withNode(int type) {
        TopologyDescription description = description(1);
        description.subtopologies().getFirst().nodes().getFirst().setNodeType((byte) type);
        return description;
    }

    private static TopologyDescription withStore(byte sourceType, byte processorType) {
        return new TopologyDescription()
                .setGlobalStores(List.of(new TopologyDescriptionGlobalStore()
                        .setSource(new TopologyDescriptionNode().setNodeType(sourceType))
                        .setProcessor(new TopologyDescriptionNode().setNodeType(processorType))));
    }

    private static TopologyDescription description(int nodeCount) {
        var node = new TopologyDescriptionNode().setName("n".repeat(100)).setNodeType(PROCESSOR);
        return new TopologyDescription()
                .setSubtopologies(List.of(new TopologyDescriptionSubtopology()
                        .setSubtopologyId("0")
                        .setNodes(Collections.nCopies(nodeCount, node))));
    }
}
