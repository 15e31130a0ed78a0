package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.ConsumerGroupDescribeResponse.Member;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that consumer groups go on after the clock was set back, although their stored timestamps now lie in the
 * future.
 */
class ClockSetBackTest {
    private static final long HOUR_MS = 3_600_000;

    private final MachineRun run = new MachineRun(1);

    @Test
    void partitionsAreStillRebalanced() {
        run.createTopic("topic", 4);
        ConsumerSimulatedMember a = new ConsumerSimulatedMember(run, "group", "topic", "a");
        ConsumerSimulatedMember b = new ConsumerSimulatedMember(run, "group", "topic", "b");
        a.step();
        run.setClock(-HOUR_MS);
        for (int i = 0; i < 5; i++) {
            a.step();
            b.step();
            run.advance(5_000);
        }
        assertThat(owned()).containsOnlyKeys("a-0", "b-0");
        assertThat(owned().values())
                .allSatisfy(partitions -> assertThat(partitions).hasSize(2));
    }

    @Test
    void newRegularExpressionsAreStillResolved() {
        run.createTopic("first", 1);
        run.createTopic("second", 1);
        int epoch = beat(0, "fir.*");
        run.advance(5_000);
        epoch = beat(epoch, null);
        run.setClock(-HOUR_MS);
        epoch = beat(epoch, "sec.*");
        run.advance(5_000);
        beat(epoch, null);
        assertThat(owned()).containsOnly(Map.entry("a", List.of("second-0")));
    }

    private int beat(int epoch, String regex) {
        ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                .groupId("group")
                .memberId("a")
                .memberEpoch(epoch);
        if (regex != null) {
            request.subscribedTopicRegex(regex).rebalanceTimeoutMs(30_000).topicPartitions(List.of());
        }
        ConsumerGroupHeartbeatResponse response = (ConsumerGroupHeartbeatResponse) run.ask(1, request);
        assertThat(response.errorCode()).isZero();
        return response.memberEpoch();
    }

    /** The partitions of each member. */
    private Map<String, List<String>> owned() {
        var described = (ConsumerGroupDescribeResponse)
                run.ask(1, new ConsumerGroupDescribeRequest().groupIds(List.of("group")));
        Map<String, List<String>> owned = new TreeMap<>();
        for (Member member : described.groups().getFirst().members()) {
            List<String> partitions = new ArrayList<>();
            member.assignment()
                    .topicPartitions()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> partitions.add(topic.topicName() + "-" + partition)));
            owned.put(member.memberId(), partitions);
        }
        return owned;
    }
}
