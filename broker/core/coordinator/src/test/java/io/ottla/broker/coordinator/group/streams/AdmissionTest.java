package io.ottla.broker.coordinator.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.state.MemberRecords;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroups;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import org.junit.jupiter.api.Test;

/** Tests the limit {@code group.streams.max.size}. */
class AdmissionTest {
    @Test
    void aFullGroupAdmitsOnlyItsMembers() {
        StreamsGroups groups = new StreamsGroups();
        groups.apply(MemberRecords.held("app", "known", HeldTasks.NONE));
        StreamsGroup group = groups.find("app").orElseThrow();

        assertThat(Admission.checkJoin(group, join("new"), 1))
                .map(Refusal::error)
                .hasValue(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(Admission.checkJoin(group, join("new"), 2)).isEmpty();
        assertThat(Admission.checkJoin(group, join("known"), 1)).isEmpty();
    }

    private static StreamsGroupHeartbeatRequest join(String memberId) {
        return new StreamsGroupHeartbeatRequest().memberId(memberId);
    }
}
