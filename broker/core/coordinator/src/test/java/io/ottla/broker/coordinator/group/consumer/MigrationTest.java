package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.classic.state.MemberProtocol;
import io.ottla.broker.coordinator.group.consumer.change.ClassicPartitions;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupSettings;
import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.broker.coordinator.group.consumer.state.MigrationPolicy;
import io.ottla.broker.coordinator.group.consumer.state.TestTopics;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest.MemberIdentity;
import io.ottla.wire.message.LeaveGroupResponse;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.SyncGroupResponse;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.GroupMetadataValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests how groups with members are converted between the classic and the consumer protocol.
 *
 * <p>In the expected lines, {@code a@2: epoch 3, has foo[0, 1]} means: member {@code a} sent a heartbeat with epoch 2,
 * and was given epoch 3 and the partitions 0 and 1 of {@code foo}. {@code a STABLE at 3 after 2} means: the member has
 * epoch 3, and had epoch 2 before. {@link Script} lists all kinds of lines.
 */
class MigrationTest {
    private Script script = new Script().topic("foo", 4);
    private TestCoordinator coordinator = script.coordinator;

    /** Creates a stable classic group with one member, which holds all partitions of foo. */
    private void classicGroup(int generation, String protocolType) {
        classicGroup(generation, protocolType, null);
    }

    /** @param instanceId of the member; null for a dynamic one */
    private void classicGroup(int generation, String protocolType, String instanceId) {
        HeldPartitions.Builder all = new HeldPartitions.Builder();
        for (int partition = 0; partition < 4; partition++) {
            all.put(TestTopics.id("foo"), partition, 0);
        }
        classicGroup(
                generation, protocolType, instanceId, ClassicPartitions.write(all.build(), 1, coordinator.topics()));
    }

    private void classicGroup(int generation, String protocolType, String instanceId, ByteBuffer assignment) {
        GroupMetadataValue value = new GroupMetadataValue()
                .protocolType(protocolType)
                .generation(generation)
                .protocol("range")
                .leader("old")
                .currentStateTimestamp(1)
                .members(new ArrayList<>(List.of(new GroupMetadataValue.MemberMetadata()
                        .memberId("old")
                        .groupInstanceId(instanceId)
                        .clientId("client")
                        .clientHost("/127.0.0.1")
                        .rebalanceTimeout(30_000)
                        .sessionTimeout(10_000)
                        .subscription(subscription(List.of()))
                        .assignment(assignment))));
        coordinator.apply(GroupEvent.stored(new GroupMetadataKey().group("g"), value, 3));
    }

    private static ByteBuffer subscription(List<Integer> ownedOfFoo) {
        ConsumerProtocolSubscription subscription = new ConsumerProtocolSubscription()
                .topics(List.of("foo"))
                .ownedPartitions(List.of(new ConsumerProtocolSubscription.TopicPartition()
                        .topic("foo")
                        .partitions(ownedOfFoo)));
        ByteBuffer bytes = ByteBuffer.allocate(2 + subscription.size(1));
        bytes.putShort((short) 1);
        subscription.write(new WireWriter(bytes), 1);
        return bytes.flip();
    }

    private JoinGroupResponse join(String memberId, List<Integer> ownedOfFoo) {
        return join(memberId, ownedOfFoo, "range");
    }

    private JoinGroupResponse join(String memberId, List<Integer> ownedOfFoo, String... protocols) {
        return join(joinOf(memberId, ownedOfFoo, protocols));
    }

    private JoinGroupResponse join(JoinGroupRequest request) {
        return (JoinGroupResponse) coordinator.request(request, 9);
    }

    private static JoinGroupRequest joinOf(String memberId, List<Integer> ownedOfFoo, String... protocols) {
        return new JoinGroupRequest()
                .groupId("g")
                .memberId(memberId)
                .protocolType("consumer")
                .sessionTimeoutMs(10_000)
                .rebalanceTimeoutMs(30_000)
                .protocols(Arrays.stream(protocols)
                        .map(name -> new JoinGroupRequestProtocol().name(name).metadata(subscription(ownedOfFoo)))
                        .toList());
    }

    private List<Integer> sync(String memberId, int generation) {
        SyncGroupResponse response = (SyncGroupResponse) coordinator.request(
                new SyncGroupRequest()
                        .groupId("g")
                        .memberId(memberId)
                        .generationId(generation)
                        .protocolType("consumer")
                        .protocolName("range"),
                5);
        assertThat(response.errorCode()).isEqualTo(ErrorCode.NONE.code());
        return ClassicPartitions.assigned(
                        ConsumerMetadata.assignment(response.assignment()).orElseThrow(), coordinator.topics())
                .of(TestTopics.id("foo"));
    }

    private ErrorCode beat(String memberId, int generation) {
        HeartbeatResponse response = (HeartbeatResponse) coordinator.request(
                new HeartbeatRequest().groupId("g").memberId(memberId).generationId(generation), 4);
        return ErrorCode.forCode(response.errorCode());
    }

    @Test
    void aClassicGroupIsConvertedToAConsumerGroupAndBack() {
        classicGroup(7, "consumer");
        script.join("new", "foo").group();
        assertThat(coordinator.classicGroups().find("g")).isEmpty();
        assertThat(beat("old", 7)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        JoinGroupResponse first = join("old", List.of(0, 1, 2, 3));
        assertThat(first.generationId()).isEqualTo(7);
        assertThat(sync("old", 7)).containsExactly(0, 1);
        assertThat(beat("old", 7)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(join("old", List.of(0, 1)).generationId()).isEqualTo(8);
        assertThat(sync("old", 8)).containsExactly(0, 1);
        assertThat(beat("old", 8)).isEqualTo(ErrorCode.NONE);
        script.beat("new").group().leave("new").group();
        ClassicGroup classic = coordinator.classicGroups().find("g").orElseThrow();
        assertThat(classic.generation().id()).isEqualTo(8);
        ClassicMember old = classic.roster().find("old").orElseThrow();
        assertThat(old.assignment().hasRemaining()).isTrue();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            new@0: epoch 8, has nothing
            -- group Reconciling, epoch 8, target of 8
               new UNRELEASED_PARTITIONS at 8 after 0: nothing
               old STABLE at 7 after 7: foo[0, 1, 2, 3]
            new@8: epoch 8, has foo[2, 3]
            -- group Stable, epoch 8, target of 8
               new STABLE at 8 after 8: foo[2, 3]
               old STABLE at 8 after 7: foo[0, 1]
            new@-1: epoch -1
            -- no group
            """);
    }

    /** Consumers fail if their SyncGroup request is answered with {@code INCONSISTENT_GROUP_PROTOCOL}. */
    @Test
    void aMemberMaySyncWithTheProtocolOfTheFormerClassicGroup() {
        classicGroup(7, "consumer");
        List<MemberProtocol> protocols = List.of(
                new MemberProtocol("sticky", subscription(List.of())),
                new MemberProtocol("range", subscription(List.of())));
        coordinator.apply(new ClassicEvent.ProtocolsLearned("g", Map.of("old", protocols)));
        script.join("new", "foo");

        SyncGroupResponse response = (SyncGroupResponse) coordinator.request(
                new SyncGroupRequest()
                        .groupId("g")
                        .memberId("old")
                        .generationId(7)
                        .protocolType("consumer")
                        .protocolName("range"),
                5);

        assertThat(response.errorCode()).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS.code());
    }

    /**
     * A classic group can change its protocol in a rebalance, here from {@code range} to {@code sticky}. Until the
     * rebalance ends, the group has the old protocol, but a new member may support only the new one.
     */
    @Test
    void aGroupIsConvertedWhileItsProtocolChanges() {
        classicGroup(7, "consumer");
        ClassicMember next = ClassicMember.idle(
                new ClassicMember.Identity("next", Optional.empty(), "client", "/127.0.0.1"),
                new ClassicMember.Timeouts(30_000, 10_000),
                List.of(new MemberProtocol("sticky", subscription(List.of()))),
                ByteBuffer.allocate(0));
        coordinator.apply(new ClassicEvent.MemberJoined("g", "consumer", next));

        script.join("new", "foo");

        assertThat(coordinator.group("g").size()).isEqualTo(3);
    }

    /**
     * A static member returns with its old subscription, which alone causes no new assignment. But the topic has new
     * partitions.
     */
    @Test
    void aReturningStaticMemberGetsPartitionsThatTheClassicGroupLacked() {
        classicGroup(7, "consumer", "i");
        script.topic("foo", 6).send("new", script.joinOf("new", "foo").instanceId("i"));
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            -- topic foo has 6
            new@0: epoch 8, has foo[0, 1, 2, 3, 4, 5]
            """);
    }

    /** A classic member fetches its assignment only in a rebalance. */
    @Test
    void aMemberThatWaitsForPartitionsGetsARebalanceWhenTheGroupBecomesClassic() {
        script.send("new", script.joinOf("new", "foo").instanceId("i"));
        String waiting = join("", List.of()).memberId();
        int generation = join(waiting, List.of()).generationId();
        assertThat(sync(waiting, generation)).isEmpty();
        script.send("new", script.beatOf("new").instanceId("i").memberEpoch(-2));

        JoinGroupResponse returned = join(joinOf("", List.of(), "range").groupInstanceId("i"));

        assertThat(returned.errorCode()).isZero();
        assertThat(coordinator.classicGroups().find("g").orElseThrow().state())
                .isEqualTo(ClassicState.PREPARING_REBALANCE);
    }

    @Test
    void aMemberThatDoesNotRejoinInTimeIsRemoved() {
        classicGroup(7, "consumer");
        script.join("new", "foo");
        for (int i = 0; i < 6; i++) {
            assertThat(beat("old", 7)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
            script.after(5_000).beat("new");
        }
        assertThat(beat("old", 7)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberThatDoesNotSyncInTimeIsRemoved() {
        script.join("new", "foo");
        JoinGroupResponse required = join("", List.of());
        assertThat(required.errorCode()).isEqualTo(ErrorCode.MEMBER_ID_REQUIRED.code());
        JoinGroupResponse joined = join(required.memberId(), List.of());
        assertThat(joined.generationId()).isEqualTo(3);
        for (int i = 0; i < 3; i++) {
            assertThat(beat(required.memberId(), 3)).isNotEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
            script.after(9_999).beat("new");
        }
        assertThat(coordinator.group("g").size()).isEqualTo(2);
        assertThat(beat(required.memberId(), 3)).isNotEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        script.after(3);
        assertThat(coordinator.group("g").size()).isEqualTo(1);
    }

    /**
     * A member may name a protocol twice. If both entries counted, the group could seem to share a protocol that not
     * all members support, and its conversion would fail.
     */
    @Test
    void aRepeatedProtocolNameCountsOnce() {
        script.join("new", "foo");
        assertThat(join("one", List.of(), "range", "range", "sticky").errorCode())
                .isZero();
        assertThat(join("two", List.of(), "sticky").errorCode()).isZero();
        assertThat(join("three", List.of(), "range").errorCode())
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());

        script.leave("new");
        assertThat(coordinator.classicGroups().find("g").orElseThrow().roster().memberIds())
                .containsExactly("one", "two");
    }

    @Test
    void aRefusedJoinReturnsNoMemberId() {
        script.join("new", "foo");
        join("one", List.of(), "range");

        JoinGroupResponse refused = join("two", List.of(), "sticky");

        assertThat(refused.errorCode()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());
        assertThat(refused.memberId()).isEmpty();
    }

    /**
     * Usually, a ConsumerGroupHeartbeat request computes the new assignment. A classic member never sends this request.
     * Its JoinGroup request computes the assignment instead.
     */
    @Test
    void aClassicMemberGetsThePartitionsOfAMemberThatLeft() {
        ConsumerGroupSettings usual = TestCoordinator.SETTINGS;
        coordinator = new TestCoordinator(
                new ConsumerGroupSettings(
                        usual.maxSize(),
                        usual.assignors(),
                        usual.regexRefreshIntervalMs(),
                        MigrationPolicy.UPGRADE,
                        usual.classic()),
                new GroupTiming(45_000, 5_000, 1_000));
        script = new Script(coordinator).topic("foo", 4);
        classicGroup(7, "consumer");
        script.join("new", "foo");
        join("old", List.of(0, 1, 2, 3));
        sync("old", 7);
        join("old", List.of(0, 1));
        sync("old", 8);
        script.beat("new").leave("new").after(2_000);

        assertThat(beat("old", 8)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        int joined = join("old", List.of(0, 1)).generationId();
        assertThat(sync("old", joined)).containsExactly(0, 1, 2, 3);
        assertThat(beat("old", joined)).isEqualTo(ErrorCode.NONE);

        script.topic("foo", 6).after(2_000);
        assertThat(beat("old", joined)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        int again = join("old", List.of(0, 1, 2, 3)).generationId();
        assertThat(sync("old", again)).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(beat("old", again)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void groupsOfOtherTypesAreNotConverted() {
        classicGroup(7, "connect");
        script.join("new", "foo");
        assertThat(coordinator.classicGroups().find("g")).isPresent();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            new@0: GROUP_ID_NOT_FOUND
            """);
    }

    @Test
    void aGroupWithAnUnreadableAssignmentIsNotConverted() {
        classicGroup(7, "consumer", null, ByteBuffer.wrap(new byte[] {0, 1, 9}));

        assertStaysClassic();
    }

    @Test
    void aGroupWithDataOfACustomAssignorIsNotConverted() {
        var assignment = new ConsumerProtocolAssignment().userData(ByteBuffer.allocate(1));
        ByteBuffer bytes = ByteBuffer.allocate(2 + assignment.size(1)).putShort((short) 1);
        assignment.write(new WireWriter(bytes), 1);
        classicGroup(7, "consumer", null, bytes.flip());

        assertStaysClassic();
    }

    @ParameterizedTest
    @EnumSource(names = {"DISABLED", "DOWNGRADE"})
    void aGroupIsNotConvertedUnlessThePolicyAllowsUpgrades(MigrationPolicy policy) {
        ConsumerGroupSettings usual = TestCoordinator.SETTINGS;
        coordinator = new TestCoordinator(
                new ConsumerGroupSettings(
                        usual.maxSize(), usual.assignors(), usual.regexRefreshIntervalMs(), policy, usual.classic()),
                TestCoordinator.TIMING);
        script = new Script(coordinator).topic("foo", 4);
        classicGroup(7, "consumer");

        assertStaysClassic();
    }

    private void assertStaysClassic() {
        assertThat(script.join("new", "foo").transcript()).endsWith("new@0: GROUP_ID_NOT_FOUND\n");
        assertThat(coordinator.classicGroups().find("g")).isPresent();
    }

    @Test
    void leaveGroupRemovesMembersOfTheConsumerProtocol() {
        script.join("new", "foo");
        LeaveGroupResponse response = (LeaveGroupResponse) coordinator.request(
                new LeaveGroupRequest()
                        .groupId("g")
                        .members(
                                List.of(new MemberIdentity().memberId("new"), new MemberIdentity().memberId("nobody"))),
                5);
        assertThat(response.members().stream().map(member -> ErrorCode.forCode(member.errorCode())))
                .containsExactly(ErrorCode.NONE, ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.group("g").isEmpty()).isTrue();
    }

    @Test
    void aConsumerGroupRefusesClassicMembersIfMigrationIsDisabled() {
        ConsumerGroupSettings usual = TestCoordinator.SETTINGS;
        TestCoordinator strict = new TestCoordinator(
                new ConsumerGroupSettings(
                        usual.maxSize(),
                        usual.assignors(),
                        usual.regexRefreshIntervalMs(),
                        MigrationPolicy.DISABLED,
                        usual.classic()),
                TestCoordinator.TIMING);
        Script other = new Script(strict).topic("foo", 1).join("new", "foo");
        JoinGroupResponse refused = (JoinGroupResponse) strict.request(
                new JoinGroupRequest()
                        .groupId("g")
                        .memberId("old")
                        .protocolType("consumer")
                        .sessionTimeoutMs(10_000)
                        .protocols(List.of(
                                new JoinGroupRequestProtocol().name("range").metadata(subscription(List.of())))),
                9);
        assertThat(refused.errorCode()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());
        assertThat(other.coordinator.group("g").size()).isEqualTo(1);
    }
}
