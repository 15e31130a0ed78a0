package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.CommandReply;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Missing topics are created when a client requests their metadata. The client can forbid the creation. */
class AutoCreationTest {
    private final TestCluster cluster =
            new TestCluster().broker(1, false, "PLAINTEXT").topic("old", 1, List.of(1));
    private final List<CreateTopics> commands = new ArrayList<>();
    private final Map<String, String> brokerFile = new HashMap<>();
    private final Map<String, Supplier<CreateTopics.NewTopic>> planned = new HashMap<>();

    private MetadataResponse call(int version, MetadataRequest request, TopicCreator creator) {
        MetadataHandler handler = new MetadataHandler(
                cluster::image,
                new NodeAddresses(1, Set.of()),
                Optional.of(new AutoCreation(
                        creator, AutoCreation.Defaults.of(BrokerConfigs.of(brokerFile)), planned, List.of())));
        return Calls.call(handler, version, request, MetadataResponse::read);
    }

    private static MetadataRequest asking(String... names) {
        return new MetadataRequest()
                .topics(Arrays.stream(names)
                        .map(name -> new MetadataRequestTopic().name(name))
                        .toList());
    }

    private void create(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
        commands.add(command);
        List<CreateTopics.Outcome> outcomes = new ArrayList<>();
        for (CreateTopics.NewTopic topic : command.topics()) {
            cluster.topic(topic.name(), 2, List.of(1));
            outcomes.add(new CreateTopics.Created(topic.name(), TestCluster.idOf(2), 2, (short) 1, Map.of()));
        }
        reply.done(outcomes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 12, 13})
    void missingTopicsAreCreatedAndThenListed(int version) {
        MetadataResponse response = call(version, asking("old", "new"), this::create);

        assertThat(commands)
                .singleElement()
                .satisfies(command -> assertThat(command.topics())
                        .extracting(CreateTopics.NewTopic::name)
                        .containsExactly("new"));
        assertThat(response.topics())
                .extracting(topic -> topic.name() + ": " + topic.partitions().size())
                .containsExactlyInAnyOrder("old: 1", "new: 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 13})
    void aClientCanForbidTheCreation(int version) {
        MetadataResponse response = call(version, asking("new").allowAutoTopicCreation(false), this::create);

        assertThat(commands).isEmpty();
        assertThat(response.topics().getFirst().errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void existingTopicsAreNotCreatedAgain() {
        call(12, asking("old"), this::create);
        call(12, new MetadataRequest().topics(null), this::create);
        assertThat(commands).isEmpty();
    }

    @Test
    void internalTopicsAreNotCreatedByMetadataRequests() {
        MetadataResponse response = call(12, asking("__consumer_offsets"), this::create);

        assertThat(commands).isEmpty();
        assertThat(response.topics().getFirst().errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    /** A topic named {@code __cluster_metadata} would have the same folder as the controller's own log. */
    @Test
    void noTopicTakesTheNameOfTheMetadataLog() {
        DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

        MetadataResponse response = call(12, asking("__cluster_metadata"), controller::submit);

        assertThat(response.topics().getFirst().errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(controller.image().topics().byName()).isEmpty();
    }

    /** Temporary errors are reported as a missing topic, so that the client asks again. */
    @ParameterizedTest
    @CsvSource({
        "INVALID_REPLICATION_FACTOR, INVALID_REPLICATION_FACTOR",
        "INVALID_TOPIC_EXCEPTION, INVALID_TOPIC_EXCEPTION",
        "TOPIC_ALREADY_EXISTS, UNKNOWN_TOPIC_OR_PARTITION",
        "NOT_CONTROLLER, UNKNOWN_TOPIC_OR_PARTITION",
        "REQUEST_TIMED_OUT, UNKNOWN_TOPIC_OR_PARTITION"
    })
    void onlyLastingErrorsAreReported(ErrorCode cause, ErrorCode shown) {
        ApiError error = new ApiError(cause, "because");
        TopicCreator failing = (command, reply) -> reply.done(
                List.of(new CreateTopics.Failed(command.topics().getFirst().name(), error)));
        TopicCreator refusing = (command, reply) -> reply.refused(error);

        assertThat(call(12, asking("new"), failing).topics().getFirst().errorCode())
                .isEqualTo(shown.code());
        assertThat(call(12, asking("new"), refusing).topics().getFirst().errorCode())
                .isEqualTo(shown.code());
    }

    @Test
    void aTopicThatAnotherClientHasJustCreatedIsListed() {
        MetadataResponse response = call(12, asking("new"), (command, reply) -> {
            cluster.topic("new", 3, List.of(1));
            reply.done(List.of(new CreateTopics.Failed("new", new ApiError(ErrorCode.TOPIC_ALREADY_EXISTS, null))));
        });
        assertThat(response.topics().getFirst().errorCode()).isZero();
        assertThat(response.topics().getFirst().partitions()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"num.partitions, 1, 1, -1", "default.replication.factor, 2, -1, 2", "log.retention.ms, 5, -1, -1"})
    void onlyTheKeysThatTheBrokerSetsOverrideTheControllers(String key, String value, int partitions, short replicas) {
        brokerFile.put(key, value);

        call(12, asking("new"), this::create);

        assertThat(commands.getFirst().topics())
                .containsExactly(new CreateTopics.NewTopic("new", partitions, replicas, List.of(), Map.of()));
    }

    @Test
    void aDeclaredTopicTakesTheBrokersDefaultsOnlyForWhatItLeavesOpen() {
        brokerFile.putAll(Map.of("num.partitions", "3", "default.replication.factor", "2"));
        Map<String, String> configs = Map.of("cleanup.policy", "compact");
        planned.put("new", () -> new CreateTopics.NewTopic("new", 6, (short) CreateTopics.DEFAULT, List.of(), configs));

        call(12, asking("new"), this::create);

        assertThat(commands.getFirst().topics())
                .containsExactly(new CreateTopics.NewTopic("new", 6, (short) 2, List.of(), configs));
    }
}
