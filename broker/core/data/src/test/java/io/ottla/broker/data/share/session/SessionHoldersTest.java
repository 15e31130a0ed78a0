package io.ottla.broker.data.share.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.storage.budget.Holding;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The budget knows which client has opened the share sessions. */
class SessionHoldersTest {
    private final StateBudget budget = new StateBudget(100_000, kind -> {});
    private final ShareSessions sessions =
            new ShareSessions(new AtomicInteger(), 100, budget.open(StateKind.SESSIONS), (ended, wasLast) -> {});

    @Test
    void aClientHoldsItsSessionsUntilTheyEnd() {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var connection = new ConnectionInfo(1, "OUTSIDE", address, address);
        for (int member = 0; member < 10; member++) {
            ShareSession session =
                    sessions.open("jobs", "member-" + member, connection).orElseThrow();
            assertThat(sessions.keep(session, () -> Sender.ofUser("User:flood")))
                    .isTrue();
        }

        assertThat(budget.largestHolding()).contains(new Holding(StateKind.SESSIONS, "User:flood", budget.usedBytes()));

        sessions.endAllOf(connection);
        assertThat(budget.largestHolding()).isEmpty();
    }
}
