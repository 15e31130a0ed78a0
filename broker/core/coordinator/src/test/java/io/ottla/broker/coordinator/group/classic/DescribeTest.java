package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.MemberBytes;
import io.ottla.broker.coordinator.group.classic.state.TestSubscription;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import org.junit.jupiter.api.Test;

/** Tests DescribeGroups and DeleteGroups for classic groups. A {@link ClassicScene} plays the group and its clients. */
class DescribeTest {
    private final ClassicScene scene = ClassicScene.quick();
    private final TestMember s = TestMember.ofStatic("s");

    private DescribedGroup described() {
        return DescribeGroup.describe(scene.groups(), TestMember.GROUP, 6);
    }

    @Test
    void aStableGroupIsDescribedCompletely() {
        scene.settle(s);
        DescribedGroup group = described();
        assertThat(group.groupState()).isEqualTo("Stable");
        assertThat(group.protocolType()).isEqualTo("consumer");
        assertThat(group.protocolData()).isEqualTo("range");
        assertThat(group.members())
                .containsExactly(new DescribedGroupMember()
                        .memberId(s.memberId)
                        .groupInstanceId("i-s")
                        .clientId("s")
                        .clientHost("/host-s")
                        .memberMetadata(TestSubscription.of(s.topics))
                        .memberAssignment(TestMember.bytes("s")));
    }

    @Test
    void aRebalancingGroupIsDescribedWithoutMetadata() {
        scene.settle(s);
        scene.join(new TestMember("b"));
        scene.join(s);
        DescribedGroup group = described();
        assertThat(group.groupState()).isEqualTo("PreparingRebalance");
        assertThat(group.protocolData()).isEmpty();
        assertThat(group.members().getFirst().memberMetadata()).isEqualTo(MemberBytes.EMPTY);
    }

    @Test
    void anUnknownGroupIsDead() {
        assertThat(DescribeGroup.describe(scene.groups(), "none", 5))
                .isEqualTo(new DescribedGroup().groupId("none").groupState("Dead"));
        assertThat(DescribeGroup.describe(scene.groups(), "none", 6))
                .isEqualTo(new DescribedGroup()
                        .groupId("none")
                        .groupState("Dead")
                        .errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                        .errorMessage("Group none not found."));
    }

    @Test
    void onlyEmptyGroupsCanBeDeleted() {
        assertThat(DeleteGroup.refusal(scene.groups(), TestMember.GROUP)).contains(ErrorCode.GROUP_ID_NOT_FOUND);
        scene.settle(s);
        assertThat(DeleteGroup.refusal(scene.groups(), TestMember.GROUP)).contains(ErrorCode.NON_EMPTY_GROUP);
        scene.leave(s);
        assertThat(DeleteGroup.refusal(scene.groups(), TestMember.GROUP)).isEmpty();
        ClassicGroups groups = scene.groups();
        groups.apply(DeleteGroup.deleted(scene.group()));
        assertThat(groups.all()).isEmpty();
    }
}
