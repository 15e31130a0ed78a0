package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the error MEMBER_ID_REQUIRED (KIP-394). The answer with this error contains an id for the new member. The group
 * adds the member only when it joins again with this id. So a client that repeats its first request does not add
 * several members.
 *
 * <p>The expected line {@code 0 b join -> MEMBER_ID_REQUIRED b#2} means: client {@code b} sent JoinGroup at 0 ms, and
 * got the error and the id {@code b#2}. {@link ClassicScene} explains the other lines.
 */
class MemberIdRequiredTest {
    private final ClassicScene scene = ClassicScene.quick();
    private final TestMember a = new TestMember("a");
    private final TestMember b = new TestMember("b");

    @Test
    void aNewMemberNeedsAnIdFromVersionFourOn() {
        a.joinVersion = 3;
        scene.join(a);
        b.joinVersion = 4;
        scene.join(b);
        scene.join(b);
        scene.advance(0);
        scene.expect("""
            0 a join waits
            0 log: generation 0 - -
            0 b join -> MEMBER_ID_REQUIRED b#2
            0 b join waits
            0 a <- a#1 generation 1 range led by a#1, members a#1 b#2
            0 b <- b#2 generation 1 range led by a#1
            """);
    }

    @Test
    void aStaticMemberNeedsNoId() {
        scene.join(TestMember.ofStatic("s"));
        scene.advance(0);
        scene.expect("""
            0 s join waits
            0 log: generation 0 - -
            0 s <- i-s#1 generation 1 range led by i-s#1, members i-s#1
            """);
    }

    @Test
    void theJoinPhaseWaitsForMembersWithANewId() {
        scene.settle(a);
        scene.join(b);
        scene.join(a);
        scene.join(b);
        scene.expect("""
            0 b join -> MEMBER_ID_REQUIRED b#2
            0 a join waits
            0 b join -> b#2 generation 2 range led by a#1
            0 a <- a#1 generation 2 range led by a#1, members a#1 b#2
            """);
    }

    @Test
    void theJoinPhaseEndsWithoutMembersThatDoNotReturn() {
        scene.settle(a);
        b.sessionMs = 6_000;
        scene.join(b);
        scene.join(a);
        scene.advance(6_000);
        scene.join(b);
        scene.expect("""
            0 b join -> MEMBER_ID_REQUIRED b#2
            0 a join waits
            6000 a <- a#1 generation 2 range led by a#1, members a#1
            6000 b join -> UNKNOWN_MEMBER_ID b#2
            """);
    }

    @Test
    void aMemberCanLeaveBeforeItUsesItsId() {
        scene.join(a);
        scene.leave(a);
        scene.join(a);
        scene.expect("""
            0 a join -> MEMBER_ID_REQUIRED a#1
            0 log: generation 0 - -
            0 a leave -> a#1 left
            0 a join -> UNKNOWN_MEMBER_ID a#1
            """);
        assertThat(scene.timersSet()).isEmpty();
    }

    @Test
    void aStaticMemberCannotUseANewDynamicId() {
        scene.join(a);
        a.instanceId = "i-a";
        scene.join(a);
        scene.expect("""
            0 a join -> MEMBER_ID_REQUIRED a#1
            0 log: generation 0 - -
            0 a join -> UNKNOWN_SERVER_ERROR
            """);
    }
}
