package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.streams.CreateInternalTopics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.CopartitionGroup;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the sizes of the internal topics of a streams group, and the topologies that are refused. */
class StreamsTopologyTest {
    private static final List<Short> FIRST = List.of((short) 0);
    private static final List<Short> BOTH = List.of((short) 0, (short) 1);

    private final StreamsScene scene = new StreamsScene();

    @BeforeEach
    void createSources() {
        scene.run.createTopic("two", 2);
        scene.run.createTopic("five", 5);
    }

    @Test
    void sizesPassThroughChainsOfRepartitionTopics() {
        join(
                reading("0").repartitionSourceTopics(topic("second", 0)).stateChangelogTopics(topic("store", 0)),
                reading("1")
                        .repartitionSourceTopics(topic("first", 0))
                        .repartitionSinkTopics(List.of("second", "fixed")),
                reading("2", "two", "five").repartitionSinkTopics(List.of("first")),
                reading("3").repartitionSourceTopics(topic("fixed", 3)));

        assertThat(created()).containsExactly("first 5", "fixed 3", "second 5", "store 5");
    }

    @Test
    void aRepartitionTopicAdaptsToTheTopicThatItIsJoinedWith() {
        joinRekeyed(0);

        assertThat(created()).containsExactly("rekeyed 2");
    }

    @Test
    void joinedTopicsOfDifferentFixedSizesAreReported() {
        assertThat(joinRekeyed(3).status().getFirst().statusDetail()).endsWith("[{rekeyed=3, two=2}]");
        assertThat(scene.run.effects).isEmpty();
    }

    @Test
    void joinedSourcesOfDifferentSizesAreReported() {
        var answer =
                join(reading("0", "two", "five").copartitionGroups(List.of(new CopartitionGroup().sourceTopics(BOTH))));

        assertThat(answer.status().getFirst().statusDetail()).endsWith("[{five=5, two=2}]");
    }

    @Test
    void aJoinOfAdaptingTopicsTakesTheSizeThatIsFixedElsewhere() {
        joinRekeyedBeside(3, 3);
        assertThat(created()).contains("left 3", "right 3");

        scene.run.createTopic("left", 3);
        joinRekeyedBeside(3, 3);
        assertThat(created()).contains("right 3");
    }

    @Test
    void aJoinOfAdaptingTopicsTakesItsLargestSizeIfTheFixedSizesDiffer() {
        joinRekeyedBeside(3, 4);

        assertThat(created()).contains("left 5", "right 5");
    }

    @Test
    void aJoinOfAdaptingTopicsKeepsTheSizeThatItHas() {
        scene.run.createTopic("left", 5);

        joinRekeyedBeside(3, 3);

        assertThat(created()).contains("right 5");
    }

    @Test
    void onlyTheFirstMissingTopicsAreNamed() {
        var answer = join(reading("0", "a", "b", "c", "d", "e"));

        assertThat(answer.status().getFirst().statusDetail()).contains("a, b, c and 2 ");
    }

    @Test
    void aNegativeEpochOfATopologyIsRefused() {
        var join = new StreamsThread(scene, "a", "a", null).request();

        assertThat(scene.errorOf(join.topology(StreamsScene.topology().epoch(-1))))
                .isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
    }

    @Test
    void oneCreationStaysWithinTheLimitOfTheController() {
        join(reading("0").repartitionSourceTopics(topic("large", 6_000)).stateChangelogTopics(topic("store", 0)));

        assertThat(created()).containsExactly("large 6000");
    }

    @Test
    void unsoundTopologiesAreRefusedAndLeaveNoTrace() {
        assertThat(List.of(
                        join(reading("no input")),
                        join(reading("twice", "two"), reading("twice", "five")),
                        join(reading("circle")
                                .repartitionSourceTopics(topic("own", 0))
                                .repartitionSinkTopics(List.of("own"))),
                        join(reading("no writer", "two").repartitionSourceTopics(topic("silent", 0))),
                        join(reading("negative", "two").repartitionSourceTopics(topic("small", -1))),
                        join(reading("index", "two")
                                .copartitionGroups(List.of(new CopartitionGroup().repartitionSourceTopics(FIRST)))),
                        join(reading("long name", "x".repeat(Short.MAX_VALUE))),
                        join(IntStream.range(0, 2_001)
                                .mapToObj(id -> reading("many " + id, "two"))
                                .toArray(Subtopology[]::new))))
                .allSatisfy(answer -> {
                    assertThat(answer.errorCode()).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY.code());
                    assertThat(answer.errorMessage()).hasSizeLessThan(Short.MAX_VALUE);
                });
        assertThat(scene.run.log).isEmpty();
    }

    @Test
    void tooManyTasksAreReported() {
        scene.run.createTopic("wide", 51);

        var answer = join(IntStream.range(0, 1_000)
                .mapToObj(id -> reading("s" + id, "wide"))
                .toArray(Subtopology[]::new));

        assertThat(answer.status().getFirst().statusDetail()).contains("50000 tasks at most");
    }

    @Test
    void noTopicIsCreatedForTooManyTasks() {
        var answer = join(IntStream.range(0, 6)
                .mapToObj(id -> reading("s" + id).repartitionSourceTopics(topic("r" + id, 9_000)))
                .toArray(Subtopology[]::new));

        assertThat(answer.status().getFirst().statusDetail()).contains("50000 tasks at most");
        assertThat(scene.run.effects).isEmpty();
    }

    @Test
    void fewTasksWithTooManyInputsAreReported() {
        scene.run.createTopic("wide", 201);

        var answer = join(reading("0").sourceTopics(Collections.nCopies(1_000, "wide")));

        assertThat(answer.status()).singleElement().asString().contains("200000 partitions");
    }

    @Test
    void aLongIdOfASubtopologyIsRefused() {
        assertThat(join(reading("s".repeat(101), "two")).errorCode())
                .isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY.code());
    }

    @Test
    void tasksThatNoTopologyCanHaveAreRefused() {
        StreamsThread member = scene.join("a");
        var many = new TaskIds().subtopologyId("0").partitions(Collections.nCopies(50_001, 0));
        var longId = new TaskIds().subtopologyId("s".repeat(101)).partitions(List.of(0));

        for (TaskIds tasks : List.of(many, longId)) {
            var request = member.bare(member.epoch)
                    .activeTasks(List.of())
                    .standbyTasks(List.of(tasks))
                    .warmupTasks(List.of());
            assertThat(scene.errorOf(request)).isEqualTo(ErrorCode.INVALID_REQUEST);
        }
    }

    /** Joins two adapting topics, in a topology with two other repartition topics of these sizes. */
    private void joinRekeyedBeside(int firstSize, int secondSize) {
        join(
                reading("0", "two").repartitionSinkTopics(List.of("left", "first")),
                reading("1", "five").repartitionSinkTopics(List.of("right", "second")),
                reading("2").repartitionSourceTopics(topic("first", firstSize)),
                reading("3").repartitionSourceTopics(topic("second", secondSize)),
                reading("4")
                        .repartitionSourceTopics(List.of(new TopicInfo().name("left"), new TopicInfo().name("right")))
                        .copartitionGroups(List.of(new CopartitionGroup().repartitionSourceTopics(BOTH))));
    }

    private StreamsGroupHeartbeatResponse joinRekeyed(int partitions) {
        return join(
                reading("0", "five").repartitionSinkTopics(List.of("rekeyed")),
                reading("1", "two")
                        .repartitionSourceTopics(topic("rekeyed", partitions))
                        .copartitionGroups(List.of(
                                new CopartitionGroup().sourceTopics(FIRST).repartitionSourceTopics(FIRST))));
    }

    private StreamsGroupHeartbeatResponse join(Subtopology... subtopologies) {
        return scene.send(new StreamsThread(scene, "a", "a", null)
                .request()
                .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(subtopologies))));
    }

    private Stream<String> created() {
        return ((CreateInternalTopics) scene.run.effects.getLast())
                .topics().stream().map(topic -> topic.name() + " " + topic.partitions());
    }

    private static Subtopology reading(String id, String... sources) {
        return new Subtopology().subtopologyId(id).sourceTopics(List.of(sources));
    }

    private static List<TopicInfo> topic(String name, int partitions) {
        return List.of(new TopicInfo().name(name).partitions(partitions));
    }
}
