package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.streams.CreateInternalTopics;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListGroupsRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a streams group waits for its topics, and has the internal ones created. */
class StreamsTopicsTest {
    private final StreamsScene scene = new StreamsScene();

    @Test
    void tasksAreAssignedAsSoonAsAllTopicsExist() {
        scene.configure("assignment.interval.ms", "1000");
        StreamsThread member = scene.join("a");
        assertThat(member.statuses()).containsExactly("1 Source topics input are missing.");

        scene.run.createTopic("input", 2);
        assertThat(member.statuses()).containsExactly("3 Internal topics are missing: changelog");
        assertThat(member.beat().heartbeatIntervalMs()).isEqualTo(200);
        assertThat(scene.describe().groupState()).isEqualTo("NotReady");
        assertThat(scene.run.effects)
                .containsExactly(new CreateInternalTopics(
                        StreamsScene.GROUP,
                        List.of(new CreateTopics.NewTopic("changelog", 2, (short) -1, List.of(), Map.of()))));

        scene.run.createTopic("changelog", 2);
        assertThat(member.statuses()).isEmpty();
        assertThat(member.partitions(TaskRole.ACTIVE)).containsExactly(0, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NotReady", "not_ready"})
    void aGroupWithoutItsTopicsIsListedAsNotReady(String filter) {
        scene.join("a");

        var listed = scene.run.list(new ListGroupsRequest().statesFilter(List.of(filter)));

        assertThat(listed).extracting(group -> group.groupType()).containsExactly("streams");
    }

    @Test
    void missingSourcesKeepTheFullInterval() {
        scene.configure("initial.rebalance.delay.ms", "100");

        assertThat(scene.join("a").beat().heartbeatIntervalMs()).isEqualTo(5_000);
    }

    @Test
    void aMemberWithoutTheRightCreatesNothing() {
        scene.run.createTopic("input", 2);
        scene.mayCreate = false;

        assertThat(scene.join("a").statuses())
                .singleElement()
                .asString()
                .endsWith("Unauthorized to CREATE on topics changelog.");
        assertThat(scene.run.effects).isEmpty();
    }

    @Test
    void aFailedCreationIsReportedAndRepeatedAfterAnInterval() {
        scene.run.createTopic("input", 2);
        StreamsThread member = scene.join("a");
        scene.run.report(new StreamsCommand.CreationResult(StreamsScene.GROUP, List.of("changelog (no room)")));

        assertThat(member.statuses()).singleElement().asString().endsWith("Creation failed: changelog (no room).");
        assertThat(scene.run.effects).hasSize(1);

        scene.run.advance(member.beat().heartbeatIntervalMs());
        member.beat();
        assertThat(scene.run.effects).hasSize(2);
    }

    @Test
    void onlyThreeFailedCreationsAreNamed() {
        scene.run.createTopic("input", 2);
        StreamsThread member = scene.join("a");
        scene.run.report(new StreamsCommand.CreationResult(StreamsScene.GROUP, List.of("a", "b", "c", "d", "e")));

        assertThat(member.statuses()).singleElement().asString().endsWith("a, b, c and 2 more.");
    }

    @Test
    void anInputThatOutgrowsItsChangelogStopsAllTasks() {
        Uuid input = scene.run.createTopic("input", 2);
        scene.run.createTopic("changelog", 2);
        StreamsThread member = scene.join("a");

        scene.run.addPartitions(input, 2, 3);

        assertThat(member.statuses())
                .singleElement()
                .asString()
                .startsWith("2 ")
                .endsWith("expected 3, found 2");
        assertThat(member.tasks).isEqualTo(Tasks.NONE);
    }

    @Test
    void aDeletedInputLeavesTheListOfEndpoints() {
        Uuid input = scene.run.createTopic("input", 2);
        scene.run.createTopic("changelog", 2);
        StreamsThread holder = scene.join("a");
        assertThat(holder.routes).hasSize(2);

        scene.run.deleteTopic(input);

        var answer = new StreamsThread(scene, "b", "b", null).beat();
        assertThat(answer.partitionsByUserEndpoint())
                .hasSize(2)
                .allMatch(endpoint -> endpoint.activePartitions().isEmpty());
    }
}
