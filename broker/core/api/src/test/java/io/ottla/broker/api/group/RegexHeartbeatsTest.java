package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.group.consumer.change.TopicSearch;
import io.ottla.broker.coordinator.regex.RegexThread;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the regular expression of a heartbeat is compiled before the heartbeat reaches a shard. */
class RegexHeartbeatsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final RegexThread thread = new RegexThread();
    private final ConsumerGroupHeartbeatHandler handler;

    RegexHeartbeatsTest() {
        var configs = SingleNode.configs();
        var classic = new ClassicSettings(Integer.MAX_VALUE, 0, 6_000, 1_800_000);
        var settings = new GroupCoordinatorSettings(1, (short) 1, 1 << 20, 0, 5_000, 4_096, 1L << 40, 600_000, classic);
        var kind = new GroupCoordinatorKind(
                settings,
                any -> configs,
                new Random(1),
                (effect, origin) -> ((TopicSearch) effect).carryOut(thread.queue, origin::tell));
        var coordinators =
                new Coordinators<>(kind, broker.service, new CoordinatorMetrics(new MetricsRegistry(), "groups"));
        broker.follow(coordinators::clusterChanged);
        coordinators.begin();
        broker.createTopic(GroupCoordinatorKind.TOPIC, 1);
        broker.settle();
        handler = new ConsumerGroupHeartbeatHandler(new GroupRequests(coordinators), null, thread.queue);
    }

    private static ConsumerGroupHeartbeatRequest join(String regex) {
        return new ConsumerGroupHeartbeatRequest()
                .groupId("g")
                .memberId("a")
                .rebalanceTimeoutMs(30_000)
                .subscribedTopicNames(List.of())
                .subscribedTopicRegex(regex)
                .topicPartitions(List.of());
    }

    private ConsumerGroupHeartbeatResponse afterCompiling(ConsumerGroupHeartbeatRequest request) {
        var answered = broker.send(handler, 1, request);
        broker.settle();
        assertThat(answered.isAnswered())
                .as("answered without the other thread")
                .isFalse();
        thread.finish();
        broker.settle();
        return answered.response();
    }

    @Test
    void laterHeartbeatsWaitForNoSearch() {
        ConsumerGroupHeartbeatResponse joined = afterCompiling(join("orders.*"));
        var beat =
                new ConsumerGroupHeartbeatRequest().groupId("g").memberId("a").memberEpoch(joined.memberEpoch());

        assertThat(joined.errorCode()).isZero();
        assertThat(broker.call(handler, 1, beat).errorCode()).isZero();
    }

    @Test
    void anInvalidExpressionIsRefusedWithItsReason() {
        ConsumerGroupHeartbeatResponse response = afterCompiling(join("(orders"));

        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
        assertThat(response.errorMessage()).isEqualTo("Invalid regular expression \"(orders\": missing closing )");
    }

    @Test
    void anUnknownGroupComesBeforeAnInvalidExpression() {
        ConsumerGroupHeartbeatResponse response = afterCompiling(join("(orders").memberEpoch(3));

        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aFloodOfExpressionsIsToldToAskAgain() {
        var all = IntStream.range(0, 200)
                .mapToObj(i -> broker.send(handler, 1, join("x{1000}y{400}")))
                .toList();
        thread.finish();
        broker.settle();

        assertThat(all)
                .extracting(answered -> ErrorCode.forCode(answered.response().errorCode()))
                .startsWith(ErrorCode.NONE)
                .endsWith(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }
}
