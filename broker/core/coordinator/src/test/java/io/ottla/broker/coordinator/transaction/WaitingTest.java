package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.NEW;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

/**
 * Tests requests that wait until the producer's last transaction is complete. Each waits under a key. For example,
 * {@code first: WaitOver[]} is the answer to the request with the key {@code first}.
 */
class WaitingTest {
    private final CoordinatorRun run = new CoordinatorRun(2);

    /** Ends a transaction, and leaves its markers unwritten. Returns the producer's next epoch. */
    private ProducerIdAndEpoch endTransaction() {
        return ((TransactionAnswer.Ended) run.end(run.ongoing(NEW), true, NEW)).next();
    }

    @Test
    void waitingRequestsAreWokenOnCompletion() {
        ProducerIdAndEpoch next = endTransaction();

        assertThat(run.addPatiently(next, "first", P0)).isEqualTo("waits");
        assertThat(run.addPatiently(next, "second", P1)).isEqualTo("waits");
        assertThat(run.woken).isEmpty();

        run.writeAllMarkers();
        assertThat(run.woken).containsExactly("first: WaitOver[]", "second: WaitOver[]");
        run.advance(1_000);
        assertThat(run.woken).hasSize(2);
        assertThat(run.addPatiently(next, "first", P0)).isEqualTo(new TransactionAnswer.PartitionsAdded());
    }

    @Test
    void waitingEndsAfterItsTimeout() {
        ProducerIdAndEpoch next = endTransaction();
        run.addPatiently(next, "first", P0);

        run.advance(99);
        assertThat(run.woken).isEmpty();
        run.advance(1);
        assertThat(run.woken).containsExactly("first: WaitTimedOut[]");

        run.writeAllMarkers();
        assertThat(run.woken).hasSize(1);
    }

    @Test
    void aRequestWithoutWaiterKeyIsRefusedAtOnce() {
        assertThat(run.add(endTransaction(), NEW, P0)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
    }
}
