package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests how the members of a share group join, share its partitions and leave. */
class ShareMembersTest extends OnShareGroup {
    @Test
    void aMemberGetsThePartitionsInItsSecondEpoch() {
        assertThat(members.heartbeat("a", 0, name).memberEpoch()).isEqualTo(2);
        members.awaitPartitions(3, "a", name);

        assertThat(describe().groupState()).isEqualTo(GroupState.STABLE);
        assertThat(describe().members()).singleElement().satisfies(member -> {
            assertThat(member.memberEpoch()).isEqualTo(3);
            assertThat(member.assignment().topicPartitions()).hasSize(3);
        });
        assertThat(members.heartbeat("a", -1).memberEpoch()).isEqualTo(-1);
        assertThat(describe().groupState()).isEqualTo(GroupState.EMPTY);
        assertThat(describe().targetAssignmentEpoch()).isEqualTo(4);
    }

    @Test
    void sixMembersShareThreePartitions() {
        List<String> ids = List.of("a", "b", "c", "d", "e", "f");
        members.awaitPartitions(3, "a", name);
        ids.forEach(id -> members.join(id, name));

        assertThat(ids.stream().flatMap(id -> members.join(id, name).stream()))
                .containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
    }

    @Test
    void theAssignmentFollowsTheTopic() {
        members.awaitPartitions(3, "a", name);

        Clients.get(admin.createPartitions(Map.of(name, NewPartitions.increaseTo(4)))
                .all());
        members.awaitPartitions(4, "a", name);
        assertThat(offsets().get(new TopicPartition(name, 3)).startOffset()).isZero();

        Clients.get(admin.deleteTopics(List.of(name)).all());
        members.awaitPartitions(0, "a", name);
        assertThat(offsets()).isEmpty();
    }

    @Test
    void onlyKnownMembersWithTheirLastTwoEpochsMayStay() {
        assertThat(members.errorOf("a", 1)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        members.awaitPartitions(3, "a", name);

        assertThat(Stream.of(1, 2, 3, 4).map(epoch -> members.errorOf("a", epoch)))
                .containsExactly(Errors.FENCED_MEMBER_EPOCH, Errors.NONE, Errors.NONE, Errors.FENCED_MEMBER_EPOCH);
        assertThat(List.of(members.errorOf("b", 3), members.errorOf("b", -1))).containsOnly(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void malformedHeartbeatsAreRefused() {
        assertThat(List.of(
                        members.errorOf(" ", 0, name),
                        members.errorOf("m".repeat(37), 0, name),
                        members.errorOf("a", 0),
                        members.errorOf("a", -2, name)))
                .containsOnly(Errors.INVALID_REQUEST);
    }

    @Test
    void aFullGroupTakesOnlyItsOwnMembers() {
        IntStream.range(0, QueueBroker.SESSIONS_MAX).forEach(i -> members.join("member-" + i, name));

        assertThat(members.errorOf("another", 0, name)).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(members.errorOf("member-0", 0, name)).isEqualTo(Errors.NONE);
    }
}
