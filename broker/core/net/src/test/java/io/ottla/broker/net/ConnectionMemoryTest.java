package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ConnectionMemory.Account;
import io.ottla.broker.net.ConnectionMemory.Part;
import io.ottla.controller.access.UserGroups;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which connections are closed when all together keep too much. */
class ConnectionMemoryTest {
    private static final int LIMIT = 1_000_000;

    private final ConnectionMemory memory = new ConnectionMemory(LIMIT);
    private final List<String> closed = new ArrayList<>();

    private Account open(String origin, int number, long bytes) {
        Account account = memory.open(new ConnectionMemory.Keeper() {
            @Override
            public String origin() {
                return origin;
            }

            @Override
            public boolean isOwn() {
                return origin.equals("node");
            }

            @Override
            public void closeFor(String why) {
                closed.add(origin + "-" + number);
            }
        });
        account.set(Part.SOCKET, bytes);
        return account;
    }

    @Test
    void theLargestHolderLosesItsLargestAndThenItsNewestConnections() {
        open("greedy", 0, 100_000);
        for (int number = 1; number <= 30; number++) {
            open("greedy", number, 30_000);
        }
        assertThat(closed).isEmpty();

        open("modest", 0, 110_000);

        assertThat(closed).containsExactly("greedy-0", "greedy-30");
        assertThat(memory.usedBytes()).isEqualTo(980_000);
    }

    @Test
    void nodesAreSparedOnlyWhileTheyKeepLittle() {
        Account node = open("node", 0, 200_000);
        for (int user = 0; user < 100; user++) {
            open("user" + user, 0, 10_000);
        }
        assertThat(closed).isNotEmpty().doesNotContain("node-0");

        node.add(100_000);

        assertThat(closed).last().isEqualTo("node-0");
    }

    @Test
    void sharedGroupsCountOnceAndUntilTheirLastConnectionEnds() {
        UserGroups groups = UserGroups.of(List.of("a", "b"));
        assertThat(UserGroups.of(List.of("b", "a"))).isSameAs(groups);
        Account first = open("user", 0, 0);
        Account second = open("user", 1, 0);
        first.setGroups(groups);
        second.setGroups(groups);
        second.setGroups(groups);
        first.close();
        assertThat(memory.usedBytes()).isEqualTo(groups.heapBytes());

        second.close();
        second.setGroups(groups);
        second.add(1_000);

        assertThat(memory.usedBytes()).isZero();
    }
}
