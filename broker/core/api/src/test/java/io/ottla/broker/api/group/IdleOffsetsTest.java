package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.peer.client.Groups;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Offsets outlast their retention while the budget has room. Then the oldest go, on whichever coordinator. */
class IdleOffsetsTest {
    private static final long RETENTION_MS = 60_000;
    private static final long CHECK_MS = 5_000;
    private static final Map<String, String> KEEPING = Map.of("ottla.offsets.keep.enable", "true");

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private GroupRequests groups;
    private Uuid offsetsId;

    private void begin(Map<String, String> given) {
        coordinate(given);
        offsetsId = broker.createTopic(GroupCoordinatorKind.TOPIC, 4);
        broker.createTopic("orders", 1);
        broker.createTopic("former", 1);
    }

    private void coordinate(Map<String, String> given) {
        var classic = new ClassicSettings(Integer.MAX_VALUE, 0, 6_000, 1_800_000);
        var settings =
                new GroupCoordinatorSettings(4, (short) 1, 1 << 20, 0, 5_000, 4_096, RETENTION_MS, CHECK_MS, classic);
        Map<String, String> keys = new TreeMap<>(SingleNode.configs().given());
        keys.putAll(given);
        BrokerConfigs configs = BrokerConfigs.of(keys);
        var kind = new GroupCoordinatorKind(settings, any -> configs, new Random(1), (effect, origin) -> {});
        var coordinators =
                new Coordinators<>(kind, broker.service, new CoordinatorMetrics(new MetricsRegistry(), "groups"));
        broker.follow(coordinators::clusterChanged);
        coordinators.begin();
        broker.settle();
        groups = new GroupRequests(coordinators);
    }

    private void commit(String groupId, String topic) {
        var partition = new OffsetCommitRequestPartition().committedOffset(7);
        var request = new OffsetCommitRequest()
                .groupId(groupId)
                .topics(List.of(new OffsetCommitRequestTopic().name(topic).partitions(List.of(partition))));
        var handler = new OffsetCommitHandler(
                groups, () -> broker.service.views().current().image());
        assertThat(broker.call(handler, 9, request)
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode())
                .isZero();
    }

    private List<String> listed(ListGroupsRequest request) {
        return broker.call(new ListGroupsHandler(groups), 5, request).groups().stream()
                .map(group -> group.groupId())
                .toList();
    }

    private List<String> all() {
        return listed(new ListGroupsRequest());
    }

    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += 500) {
            broker.advance(500);
        }
    }

    /** Lets other state take so much that spare state of this size must go. */
    private void leaveShortOf(long bytes) {
        long roomBytes = broker.budget.limitBytes() / 100 * 75 - broker.budget.heldBytes();
        broker.budget.open(StateKind.METADATA).set(roomBytes + bytes);
    }

    @Test
    void anIdleGroupKeepsItsOffsetsAndTakesNoRoom() {
        begin(KEEPING);
        commit("monthly", "orders");
        pass(3 * RETENTION_MS);

        assertThat(all()).containsExactly("monthly");
        assertThat(listed(Groups.notAbandoned())).isEmpty();
        assertThat(broker.budget.usedBytes(StateKind.GROUPS)).isZero();

        commit("monthly", "orders");

        assertThat(listed(Groups.notAbandoned())).containsExactly("monthly");
        assertThat(broker.budget.spareBytes()).isZero();
    }

    @Test
    void anExplicitRetentionHoldsAsInKafka() {
        begin(Map.of("ottla.offsets.keep.enable", "true", "offsets.retention.minutes", "1"));
        commit("monthly", "orders");
        pass(RETENTION_MS + 2 * CHECK_MS);

        assertThat(all()).isEmpty();
    }

    @Test
    void theOldestGroupsGoFirstAndOnlyAsManyAsNeeded() {
        begin(KEEPING);
        List<String> ids = List.of("h", "c", "f", "a", "g", "b", "e", "d");
        for (String id : ids) {
            commit(id, "orders");
            pass(10_000);
        }
        pass(RETENTION_MS);

        leaveShortOf(broker.budget.spareBytes() / 8 * 3);
        pass(10_000);

        assertThat(all()).containsExactlyInAnyOrderElementsOf(ids.subList(3, 8));
    }

    @Test
    void aFullBudgetTakesAllIdleOffsetsButNoYoungerOnes() {
        begin(KEEPING);
        IntStream.range(0, 3_000).forEach(number -> commit("console-consumer-" + number, "orders"));
        commit("moved", "former");
        pass(RETENTION_MS);
        commit("moved", "orders");
        commit("paused", "orders");
        pass(2 * CHECK_MS);
        long usedBytes = broker.budget.usedBytes(StateKind.GROUPS);

        leaveShortOf(1L << 30);
        pass(2_000);

        assertThat(all()).containsExactlyInAnyOrder("moved", "paused");
        assertThat(broker.budget.spareBytes()).isZero();
        assertThat(broker.budget.usedBytes(StateKind.GROUPS)).isBetween(1L, usedBytes);
    }

    @Test
    void aNewCoordinatorKnowsTheIdleOffsetsAtOnce() {
        begin(KEEPING);
        commit("monthly", "orders");
        pass(2 * RETENTION_MS);
        long spareBytes = broker.budget.spareBytes();

        IntStream.range(0, 4).forEach(partition -> broker.elect(offsetsId, partition, -1));
        assertThat(broker.budget.spareBytes()).isZero();
        IntStream.range(0, 4).forEach(partition -> broker.elect(offsetsId, partition, SimulatedBroker.NODE_ID));
        pass(500);

        assertThat(all()).containsExactly("monthly");
        assertThat(broker.budget.spareBytes()).isPositive().isEqualTo(spareBytes);
    }
}
