package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.coordinator.group.part.MemberLost;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which losses of members a coordinator reports, and for how long. */
class LossesTest {
    private final MachineRun run = new MachineRun(1);

    LossesTest() {
        run.createTopic("t", 1);
        run.createTopic("other", 1);
        for (int member = 0; member < 3; member++) {
            timeOut("t");
        }
    }

    private void timeOut(String topic) {
        run.ask(
                1,
                new ConsumerGroupHeartbeatRequest()
                        .groupId("g")
                        .memberId("m" + run.nowMs)
                        .rebalanceTimeoutMs(60_000)
                        .subscribedTopicNames(List.of(topic))
                        .topicPartitions(List.of()));
        run.advance(60_000);
    }

    private List<Integer> counts(List<RawTaggedField> fields) {
        var group = new OffsetFetchRequest.OffsetFetchRequestGroup()
                .groupId("g")
                .topics(null)
                .unknownTaggedFields(fields);
        var answer = (OffsetFetchResponse) run.ask(9, new OffsetFetchRequest().groups(List.of(group)));
        return answer.groups().getFirst().topics().stream()
                .map(topic -> Losses.in(topic.partitions().getFirst().unknownTaggedFields())
                        .orElseThrow()
                        .count())
                .toList();
    }

    @Test
    void timeoutsCountOnlyInTheMembersPartitions() {
        timeOut("other");
        assertThat(counts(Losses.WANTED)).containsExactly(3);
    }

    @Test
    void ordinaryClientsGetNoLosses() {
        assertThat(counts(List.of())).isEmpty();
    }

    @Test
    void oldLossesAreForgotten() {
        run.advance(900_000);
        assertThat(counts(Losses.WANTED)).isEmpty();
    }

    @Test
    void aFullBookForgetsItsOldestGroup() {
        for (int group = 0; group < 100; group++) {
            run.machine.apply(new MemberLost("g" + group, List.of(new TopicPartition("t", 0)), run.nowMs));
        }
        assertThat(counts(Losses.WANTED)).isEmpty();
    }

    @Test
    void longGroupIdsFillTheBookSooner() {
        for (int group = 0; group < 10; group++) {
            String groupId = group + "g".repeat(30_000);
            run.machine.apply(new MemberLost(groupId, List.of(new TopicPartition("t", 0)), run.nowMs));
        }
        assertThat(counts(Losses.WANTED)).isEmpty();
    }
}
