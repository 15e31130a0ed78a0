package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.CoordinatorTopics;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.LogLines;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests FindCoordinator, which names the coordinator of a group or a transactional id. */
class FindCoordinatorHandlerTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final List<CreateTopics> created = new ArrayList<>();
    private final FindCoordinatorHandler handler = handler(true);

    private FindCoordinatorHandler handler(boolean creates) {
        TopicCreator creator = (command, reply) -> create(command, reply, creates);
        return new FindCoordinatorHandler(
                () -> broker.service.views().current().image(),
                new NodeAddresses(SimulatedBroker.NODE_ID, Set.of()),
                new CoordinatorTopics(
                        InternalTopicCreation.ofOffsets(creator, 50, (short) 1, 1 << 20, () -> 1),
                        InternalTopicCreation.ofTransactions(creator, SingleNode.transactions(), () -> 1),
                        InternalTopicCreation.ofShareStates(
                                creator, ShareCoordinatorSettings.of(SingleNode.configs()), () -> 1)));
    }

    private void create(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply, boolean succeeds) {
        created.add(command);
        if (succeeds) {
            CreateTopics.NewTopic topic = command.topics().getFirst();
            Uuid id = broker.createTopic(topic.name(), topic.partitions());
            reply.done(List.of(new CreateTopics.Created(
                    topic.name(), id, topic.partitions(), topic.replicationFactor(), topic.configs())));
        } else {
            reply.refused(new ApiError(ErrorCode.INVALID_REPLICATION_FACTOR, "too few brokers"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void theCoordinatorOfAGroupIsFound(int version) {
        FindCoordinatorResponse response = broker.call(handler, version, new FindCoordinatorRequest().key("group"));

        assertThat(response.errorCode()).isZero();
        assertThat(response.nodeId()).isEqualTo(SimulatedBroker.NODE_ID);
        assertThat(response.host() + ":" + response.port()).isEqualTo("broker.test:9092");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6})
    void everyKeyIsAnswered(int version) {
        FindCoordinatorRequest request = new FindCoordinatorRequest().coordinatorKeys(List.of("one", "", "two"));

        FindCoordinatorResponse response = broker.call(handler, version, request);

        assertThat(response.coordinators())
                .extracting(found -> found.key() + ": " + ErrorCode.forCode(found.errorCode()) + " " + found.nodeId())
                .containsExactly("one: NONE 1", ": NONE 1", "two: NONE 1");
    }

    @Test
    void theOffsetsTopicIsCreatedOnceWithItsConfigurations() {
        broker.call(handler, 0, new FindCoordinatorRequest().key("one"));
        broker.call(handler, 0, new FindCoordinatorRequest().key("two"));

        CreateTopics.NewTopic topic = created.getFirst().topics().getFirst();
        assertThat(created).hasSize(1);
        assertThat(topic.name()).isEqualTo("__consumer_offsets");
        assertThat(topic.partitions()).isEqualTo(50);
        assertThat(topic.configs())
                .isEqualTo(Map.of(
                        "cleanup.policy", "compact", "compression.type", "producer", "segment.bytes", "1048576"));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6})
    void theCoordinatorOfATransactionalIdIsFound(int version) {
        FindCoordinatorRequest request =
                new FindCoordinatorRequest().keyType((byte) 1).coordinatorKeys(List.of("transfer"));

        FindCoordinatorResponse response = broker.call(handler, version, request);

        assertThat(response.coordinators())
                .extracting(found -> found.key() + ": " + ErrorCode.forCode(found.errorCode()) + " " + found.nodeId())
                .containsExactly("transfer: NONE 1");
        CreateTopics.NewTopic topic = created.getFirst().topics().getFirst();
        assertThat(topic.name()).isEqualTo("__transaction_state");
        assertThat(topic.configs())
                .isEqualTo(Map.of(
                        "cleanup.policy", "compact",
                        "compression.type", "uncompressed",
                        "segment.bytes", "104857600",
                        "unclean.leader.election.enable", "false"));
    }

    @Test
    void withoutTheOffsetsTopicThereIsNoCoordinator() {
        FindCoordinatorResponse response = broker.call(handler(false), 0, new FindCoordinatorRequest().key("group"));

        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(response.nodeId()).isEqualTo(-1);
    }

    /** Clients repeat a failed request several times a second. A line for each would flood the log. */
    @Test
    void theSameErrorIsLoggedOnce() {
        FindCoordinatorHandler refused = handler(false);
        try (LogLines log = new LogLines(InternalTopicCreation.class.getName())) {
            broker.call(refused, 0, new FindCoordinatorRequest().key("group"));
            broker.call(refused, 0, new FindCoordinatorRequest().key("group"));

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .startsWith("The internal topic __consumer_offsets cannot be created: ");
        }
    }

    @Test
    void theCoordinatorOfASharePartitionIsFound() {
        String key = "a:group:" + new Uuid(7, 7) + ":3";
        FindCoordinatorRequest request =
                new FindCoordinatorRequest().keyType((byte) 2).coordinatorKeys(List.of(key, "group"));

        assertThat(broker.call(handler, 6, request).coordinators())
                .extracting(found -> found.key() + ": " + ErrorCode.forCode(found.errorCode()) + " " + found.nodeId())
                .containsExactly(key + ": NONE 1", "group: INVALID_REQUEST -1");
        CreateTopics.NewTopic topic = created.getFirst().topics().getFirst();
        assertThat(topic.name()).isEqualTo("__share_group_state");
        assertThat(topic.replicationFactor()).isOne();
        assertThat(topic.configs())
                .isEqualTo(Map.of(
                        "cleanup.policy", "delete",
                        "compression.type", "producer",
                        "retention.bytes", "-1",
                        "retention.ms", "-1",
                        "segment.bytes", "104857600"));
    }

    /** Key type 2 is for share partitions. Versions before 6 do not know this type. */
    @ParameterizedTest
    @CsvSource({
        "5, 2, group:AAAAAAAAAAcAAAAAAAAABw:0",
        "6, 2, :AAAAAAAAAAcAAAAAAAAABw:0",
        "6, 2, group:AAAAAAAAAAcAAAAAAAAABw:",
        "6, 2, group:AAAAAAAAAAcAAAAAAAAABw:first",
        "6, 2, group:topic:0",
        "6, 2, group:0",
        "6, 2, ''",
        "6, 3, key"
    })
    void invalidKeysAreRefusedAndCreateNoTopic(int version, byte keyType, String key) {
        FindCoordinatorRequest request =
                new FindCoordinatorRequest().keyType(keyType).coordinatorKeys(List.of(key));

        assertThat(broker.call(handler, version, request).coordinators())
                .extracting(found -> ErrorCode.forCode(found.errorCode()))
                .containsExactly(ErrorCode.INVALID_REQUEST);
        assertThat(created).isEmpty();
    }
}
