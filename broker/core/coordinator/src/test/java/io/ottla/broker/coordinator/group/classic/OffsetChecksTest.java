package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules for the offsets of a classic group: who may commit and delete them, and when they expire. A
 * {@link ClassicScene} plays the group and its clients.
 */
class OffsetChecksTest {
    private final ClassicScene scene = ClassicScene.quick();
    private final TestMember a = new TestMember("a");

    private static final CommitClaim OUTSIDER = claim("", null, -1);

    private static CommitClaim claim(String memberId, String instanceId, int generationId) {
        return new CommitClaim("g", memberId, instanceId, generationId, false, (short) 9);
    }

    private ErrorCode commit(CommitClaim claim) {
        return OffsetChecks.commitRefusal(scene.group(), claim).orElse(ErrorCode.NONE);
    }

    private ErrorCode transactional(CommitClaim claim) {
        return OffsetChecks.transactionalCommitRefusal(scene.group(), claim).orElse(ErrorCode.NONE);
    }

    private void becomeEmpty() {
        scene.settle(a);
        scene.leave(a);
    }

    @Test
    void anOutsiderMayCommitForAnEmptyGroup() {
        becomeEmpty();
        assertThat(commit(OUTSIDER)).isEqualTo(ErrorCode.NONE);
        assertThat(commit(claim("made-up", null, -1))).isEqualTo(ErrorCode.NONE);
        // A client that names a generation claims to be a member.
        assertThat(commit(claim("made-up", null, 0))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void anOutsiderNeedsATransactionToCommitForAGroupWithMembers() {
        scene.settle(a);
        assertThat(commit(OUTSIDER)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        // Before version 3 of TxnOffsetCommit, producers do not name a member.
        assertThat(transactional(OUTSIDER)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aMemberMayCommitOnlyInTheCurrentGeneration() {
        scene.settle(a);
        assertThat(commit(claim(a.memberId, null, 1))).isEqualTo(ErrorCode.NONE);
        assertThat(commit(claim(a.memberId, null, 0))).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(commit(claim(a.memberId, null, -1))).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(transactional(claim(a.memberId, null, 2))).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(transactional(claim("made-up", null, 1))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aFencedMemberMayNotCommit() {
        TestMember s = TestMember.ofStatic("s");
        scene.settle(s);
        assertThat(commit(claim("old", "i-s", 1))).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(transactional(claim("old", "i-s", 1))).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(commit(claim(s.memberId, "i-none", 1))).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void onlyTransactionalCommitsAreAllowedBeforeTheAssignment() {
        scene.joinFully(a);
        scene.advance(0);
        CommitClaim claim = claim(a.memberId, null, 1);
        assertThat(commit(claim)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(transactional(claim)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aCommitRestartsTheSessionTimer() {
        scene.settle(a);
        assertThat(OffsetChecks.timersOfCommit(scene.group(), claim(a.memberId, null, 1), 5))
                .hasSize(1);
        assertThat(OffsetChecks.timersOfCommit(scene.group(), OUTSIDER, 5)).isEmpty();
    }

    @Test
    void offsetsOfAConnectGroupWithMembersCannotBeDeleted() {
        a.protocolType = "connect";
        scene.settle(a);
        assertThat(OffsetChecks.deleteRefusal(scene.group())).contains(ErrorCode.NON_EMPTY_GROUP);
        scene.leave(a);
        assertThat(OffsetChecks.deleteRefusal(scene.group())).isEmpty();
    }

    @Test
    void offsetsOfTopicsThatConsumersDoNotReadMayBeDeleted() {
        scene.settle(a);
        assertThat(OffsetChecks.deleteRefusal(scene.group())).isEmpty();
        assertThat(scene.group().isSubscribedTo("t")).isTrue();
        assertThat(scene.group().isSubscribedTo("u")).isFalse();
    }

    @Test
    void theExpiryOfOffsetsDependsOnTheGroupsState() {
        scene.joinFully(a);
        scene.advance(0);
        assertThat(OffsetChecks.expiry(scene.group())).isEqualTo(new OffsetExpiry.Never());
        scene.sync(a, "");
        assertThat(OffsetChecks.expiry(scene.group())).isEqualTo(new OffsetExpiry.SinceCommit());
        scene.advance(70);
        scene.leave(a);
        assertThat(OffsetChecks.expiry(scene.group())).isEqualTo(new OffsetExpiry.Since(70));
        ClassicGroups groups = new ClassicGroups();
        groups.apply(ClassicGroupRecords.created("simple", 70));
        assertThat(OffsetChecks.expiry(groups.find("simple").orElseThrow())).isEqualTo(new OffsetExpiry.SinceCommit());
    }
}
