package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Java's consumer before 4.0 drops a partition from its fetch session while it holds records of that partition. */
class DroppedPartitionTest {
    private static final int BUSY = 0;
    private static final int IDLE = 1;

    private final SimulatedBroker broker = SimulatedBroker.start(3);
    private final Requests requests = new Requests(broker);
    private final SessionClient client = new SessionClient(requests, SessionClient.CONSUMER);

    @BeforeEach
    void openSession() {
        broker.createTopic("topic", 2);
        client.seek(broker.partition("topic", BUSY), 0);
        client.seek(broker.partition("topic", IDLE), 0);
        waitsOfFetches(1);
    }

    private List<Integer> waitsOfFetches(int count) {
        List<Integer> waitsMs = new ArrayList<>();
        while (waitsMs.size() < count) {
            client.send();
            broker.settle();
            int waitedMs = 0;
            for (; client.isWaiting(); waitedMs++) {
                broker.advance(1);
            }
            client.receive();
            waitsMs.add(waitedMs);
        }
        return waitsMs;
    }

    private void receiveARecord() {
        requests.appendAll("topic", BUSY, "a");
        assertThat(waitsOfFetches(1)).containsExactly(0);
    }

    @Test
    void theWaitsAfterTheDropBeginShortAndDouble() {
        receiveARecord();
        client.forget(broker.partition("topic", BUSY));

        assertThat(waitsOfFetches(8))
                .containsExactly(5, 5, 10, 20, 40, 80, SessionClient.WAIT_MS, SessionClient.WAIT_MS);
    }

    @Test
    void aPartitionWhoseRecordsAreConsumedShortensNoWait() {
        receiveARecord();
        waitsOfFetches(1);
        client.forget(broker.partition("topic", BUSY));

        assertThat(waitsOfFetches(1)).containsExactly(SessionClient.WAIT_MS);
    }

    @Test
    void theWaitIsWholeAgainOnceThePartitionIsBack() {
        receiveARecord();
        client.forget(broker.partition("topic", BUSY));
        waitsOfFetches(1);
        client.seek(broker.partition("topic", BUSY), 1);

        assertThat(waitsOfFetches(3)).last().isEqualTo(SessionClient.WAIT_MS);
    }

    @Test
    void aClientThatAsksForManyBytesKeepsItsWait() {
        receiveARecord();
        client.forget(broker.partition("topic", BUSY));
        client.minBytes = 1_000;

        assertThat(waitsOfFetches(1)).containsExactly(SessionClient.WAIT_MS);
    }
}
