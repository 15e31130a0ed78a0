package io.ottla.broker.coordinator.group.classic;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code group.max.size}. A full group refuses new members. In a rebalance, the places go to the members that
 * join first, old or new.
 *
 * <p>{@link ClassicScene} explains the expected lines. For example, {@code 7 a join -> ...} means: client {@code a}
 * sent JoinGroup at 7 ms, and was answered at once. {@code 9 a <- ...} is a late answer, at 9 ms.
 */
class GroupSizeTest {
    private final ClassicScene scene = new ClassicScene(ClassicScene.settings(2, 0));
    private final TestMember a = new TestMember("a");
    private final TestMember b = new TestMember("b");
    private final TestMember c = new TestMember("c");

    @Test
    void aFullGroupRefusesNewMembers() {
        scene.settle(a, b);
        scene.join(c);
        scene.join(a);
        scene.join(b);
        scene.expect("""
            0 c join -> GROUP_MAX_SIZE_REACHED
            0 a join waits
            0 b join -> b#2 generation 2 range led by a#1
            0 a <- a#1 generation 2 range led by a#1, members a#1 b#2
            """);
    }

    @Test
    void aMemberIdReservesNoPlace() {
        scene.settle(a);
        scene.join(b);
        scene.join(c);
        scene.join(b);
        scene.join(a);
        scene.join(c);
        scene.expect("""
            0 b join -> MEMBER_ID_REQUIRED b#2
            0 c join -> MEMBER_ID_REQUIRED c#3
            0 b join waits
            0 a join waits
            0 c join -> GROUP_MAX_SIZE_REACHED
            0 a <- a#1 generation 2 range led by a#1, members a#1 b#2
            0 b <- b#2 generation 2 range led by a#1
            """);
    }

    @Test
    void placesAreGivenAgainInEachRebalance() {
        scene.settle(a);
        scene.joinFully(b);
        scene.joinFully(c);
        scene.join(b);
        scene.join(a);
        scene.expect("""
            0 b join -> MEMBER_ID_REQUIRED b#2
            0 b join waits
            0 c join -> MEMBER_ID_REQUIRED c#3
            0 c join waits
            0 b join waits
            0 a join -> GROUP_MAX_SIZE_REACHED
            0 b <- b#2 generation 2 range led by b#2, members b#2 c#3
            0 c <- c#3 generation 2 range led by b#2
            """);
    }

    @Test
    void anOversizedGroupRefusesTheLastToJoin() {
        ClassicScene large = ClassicScene.quick();
        large.settle(a, b, c);
        large.moveCoordinator(ClassicScene.settings(2, 0));
        large.heartbeat(a);
        for (TestMember member : List.of(c, a, b)) {
            large.join(member);
        }
        large.expect("""
            0 a heartbeat -> REBALANCE_IN_PROGRESS
            0 c join waits
            0 a join waits
            0 b join -> GROUP_MAX_SIZE_REACHED
            0 a <- a#1 generation 2 range led by a#1, members a#1 c#3
            0 c <- c#3 generation 2 range led by a#1
            """);
    }
}
