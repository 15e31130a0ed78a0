package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each wait of a hand-over is bounded. Node 1 leads, and node 2 is to be elected. */
@Tag("full")
class HinderedHandOverTest {
    private ScriptedPartition partition;
    private SimulatedCluster cluster;

    /** The partition's leader at the time of each reply. */
    private final List<Integer> leadersAtReply = new ArrayList<>();

    private final List<ErrorCode> replies = new ArrayList<>();

    private void start(ClusterPlan.Trait trait) {
        partition = new ScriptedPartition(1, trait, _ -> "");
        cluster = partition.cluster;
        partition.fill(1);
        cluster.operator().moveTo(partition.id(), List.of(2, 1, 3));
        cluster.run(100);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void anIdlePartitionIsElectedAtOnceAndBeforeTheReply() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        elect();
        cluster.runUntil("the reply comes", 200, () -> !leadersAtReply.isEmpty());
        assertThat(leadersAtReply).containsExactly(2);
        assertThat(replies).containsExactly(ErrorCode.NONE);
    }

    @Test
    void theReplyTellsThatThePreferredLeaderHasLeftMeanwhile() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        askWithoutAnswer();
        cluster.network().separate(List.of(1), List.of(-1, -2, -3));

        partition.node(2).stop();

        partition.await("the reply comes", () -> !replies.isEmpty());
        assertThat(leadersAtReply).doesNotContain(2);
        assertThat(replies).containsExactly(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE);
    }

    @Test
    void theReplyTellsThatTheTopicWasDeletedMeanwhile() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        askWithoutAnswer();

        cluster.operator().deleteTopic(KeyedWriter.TOPIC);

        partition.await("the reply comes", () -> !replies.isEmpty());
        assertThat(replies).containsExactly(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aLeaderOfKafkaIsNotAsked() {
        start(ClusterPlan.Trait.KAFKA_PEER);
        int epoch = partition.state().partitionEpoch();
        elect();
        cluster.run(200);
        assertThat(leadersAtReply).containsExactly(2);
        assertThat(partition.state().partitionEpoch()).isEqualTo(epoch + 1);
    }

    @Test
    void aFollowerThatCopiesNothingDelaysTheElectionBriefly() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        cluster.network().block(3, 1);
        assertThat(produce()).isEqualTo(ErrorCode.NONE);
        elect();
        cluster.run(500);
        assertThat(partition.state().leader()).isEqualTo(1);
        cluster.runUntil("node 2 leads", 2_000, () -> partition.state().leader() == 2);
    }

    @Test
    void aLeaderWithoutAReportIsReplacedWhileItStillPauses() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        cluster.network().swallowNext(ApiKey.LOG_REPORTS);
        elect();
        cluster.run(3_500);
        long endOffset = partition.log(1).logEndOffset();
        assertThat(produce()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.log(1).logEndOffset()).isEqualTo(endOffset);
        assertThat(partition.state().leader()).isEqualTo(1);
        cluster.runUntil("the reply comes", 1_500, () -> !leadersAtReply.isEmpty());
        assertThat(leadersAtReply).containsExactly(2);
    }

    @Test
    void theNextControllerEndsTheHandOver() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        askWithoutAnswer();
        int controller = cluster.operator().activeController().orElseThrow().id;
        cluster.network().separate(List.of(-controller), List.of(1, 2, 3, -1, -2, -3));
        cluster.runUntil("node 2 leads", 10_000, () -> partition.state().leader() == 2);
    }

    @Test
    void appendsResumeWithoutAController() {
        start(ClusterPlan.Trait.SEVERAL_FOLDERS);
        askWithoutAnswer();
        cluster.network().separate(List.of(-1, -2, -3), List.of(1, 2, 3, -1, -2, -3));
        assertThat(produce()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        cluster.run(6_000);
        assertThat(produce()).isEqualTo(ErrorCode.NONE);
    }

    private void askWithoutAnswer() {
        cluster.network().swallowNext(ApiKey.LOG_REPORTS);
        elect();
        cluster.run(100);
        assertThat(partition.state().isHandingOver()).isTrue();
    }

    private void elect() {
        SimulatedProcess node = cluster.operator().activeController().orElseThrow();
        var controller = node.threads().controller().orElseThrow();
        controller.submit(new ElectLeaders(ElectLeaders.Kind.PREFERRED, Optional.empty()), new CommandReply<>() {
            @Override
            public void done(List<ElectLeaders.Outcome> outcomes) {
                Optional.ofNullable(controller.image().topics().partition(KeyedWriter.TOPIC, 0))
                        .ifPresent(state -> leadersAtReply.add(state.leader()));
                outcomes.stream()
                        .filter(outcome -> outcome.topic().equals(KeyedWriter.TOPIC))
                        .flatMap(outcome -> outcome.partitions().stream())
                        .forEach(result ->
                                replies.add(result.error().map(ApiError::code).orElse(ErrorCode.NONE)));
            }

            @Override
            public void refused(ApiError error) {
                assertThat(error.code()).isEqualTo(ErrorCode.NOT_CONTROLLER);
            }
        });
        node.wake();
    }

    /** Sends a record with acks=1 to node 1. */
    private ErrorCode produce() {
        List<ProduceResponse> responses = new ArrayList<>();
        var request = Requests.produceRequest(1, KeyedWriter.TOPIC, 0, Records.records(partition.batch("key")));
        partition.node(1).<ProduceResponse>handle(ApiKey.PRODUCE, 11, request, responses::add);
        partition.await("the response comes", () -> !responses.isEmpty());
        return ErrorCode.forCode(responses
                .getFirst()
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }
}
