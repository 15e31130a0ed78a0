package io.ottla.compat.share;

import static io.ottla.compat.share.RawWorker.ACCEPT;
import static io.ottla.compat.share.RawWorker.REJECT;
import static io.ottla.compat.share.RawWorker.RELEASE;
import static io.ottla.compat.share.RawWorker.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The effects of acknowledgements. In each test, a worker holds the offsets 0 to 9. */
class AcknowledgedRecordsTest extends OnQueueBroker {
    private RawWorker worker;

    @BeforeEach
    void acquireTenRecords() {
        queue.append(10);
        worker = queue.worker();
        assertThat(worker.take()).containsExactly("0-9 x1");
    }

    @ParameterizedTest
    @ValueSource(ints = {ACCEPT, REJECT})
    void finishedRecordsDoNotComeAgain(int type) {
        queue.append(2);
        assertThat(worker.acknowledge(0, 4, type)).isEqualTo(Errors.NONE);
        assertThat(worker.take(worker.fetchAfter(5, 9, type))).containsExactly("10-11 x1");
        RawWorker next = queue.worker().open(0);

        worker.disconnect();

        assertThat(next.take()).containsExactly("10-11 x2");
    }

    @Test
    void eachOffsetMayHaveItsOwnType() {
        assertThat(worker.acknowledge(0, 3, ACCEPT, RELEASE, REJECT, RELEASE)).isEqualTo(Errors.NONE);

        assertThat(worker.take()).containsExactly("1-1 x2", "3-3 x2");
    }

    @Test
    void aFetchCanReleaseRecords() {
        assertThat(worker.take(worker.fetchAfter(0, 9, RELEASE).setMaxRecords(0)))
                .isEmpty();

        assertThat(worker.take()).containsExactly("0-9 x2");
    }

    @Test
    void aChangedDeliveryLimitHoldsForRecordsInFlight() {
        queue.set("share.delivery.count.limit", "2");
        worker.acknowledge(0, 9, RELEASE);
        assertThat(worker.take()).containsExactly("0-9 x2");
        worker.acknowledge(0, 9, RELEASE);
        queue.append(1);

        assertThat(worker.take()).containsExactly("10-10 x1");
    }

    @Test
    void theLastAttemptsComeInSmallerPieces() {
        for (String expected : List.of("0-9 x2", "0-9 x3", "0-4 x4")) {
            worker.acknowledge(0, 9, RELEASE);
            assertThat(worker.take()).containsExactly(expected);
        }
        worker.acknowledge(0, 4, RELEASE);

        assertThat(worker.take()).containsExactly("0-0 x5");
    }

    @Test
    void onlyTheHolderMayAcknowledgeAndOnlyOnce() {
        assertThat(queue.worker().open(0).acknowledge(5, 9, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(worker.acknowledge(5, 9, ACCEPT)).isEqualTo(Errors.NONE);
        assertThat(worker.acknowledge(5, 9, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    @Test
    void aRecordWhoseLockEndsGoesToAnotherWorker() {
        queue.set("share.record.lock.duration.ms", "1000");
        queue.append(1);
        assertThat(worker.take()).containsExactly("10-10 x1");

        assertThat(queue.worker().take()).containsExactly("10-10 x2");
        assertThat(worker.acknowledge(10, 10, ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    @Test
    void malformedAcknowledgementsChangeNothing() {
        assertThat(List.of(
                        worker.acknowledge(5, 4, ACCEPT),
                        worker.acknowledge(0, 9),
                        worker.acknowledge(0, 9, ACCEPT, ACCEPT),
                        worker.acknowledge(0, 9, 5),
                        worker.acknowledge(0, 9, -1),
                        worker.acknowledge(0, 9, RENEW)))
                .containsOnly(Errors.INVALID_REQUEST);

        assertThat(worker.acknowledge(0, 9, RELEASE)).isEqualTo(Errors.NONE);
        assertThat(worker.take()).containsExactly("0-9 x2");
    }

    @Test
    void aFetchThatRenewsMustAskForNothing() {
        queue.append(1);
        ShareFetchRequestData renewal = worker.fetchAfter(0, 9, RENEW).setIsRenewAck(true);

        renewal.setMaxBytes(0).setMinBytes(0).setMaxRecords(0).setMaxWaitMs(0);

        assertThat(List.of(
                        renewal.duplicate().setMaxBytes(1),
                        renewal.duplicate().setMinBytes(1),
                        renewal.duplicate().setMaxRecords(1),
                        renewal.duplicate().setMaxWaitMs(1)))
                .map(request -> Errors.forCode(worker.send(request).errorCode()))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(worker.take(renewal)).isEmpty();
    }

    @Test
    void aGroupCanForbidRenewals() {
        assertThat(worker.errorOf(worker.acknowledgement(0, 9, RENEW).setIsRenewAck(true)))
                .isEqualTo(Errors.NONE);

        queue.set("share.renew.acknowledge.enable", "false");

        assertThat(worker.errorOf(worker.acknowledgement(0, 9, RENEW).setIsRenewAck(true)))
                .isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    @Test
    void confirmedAcknowledgementsOutliveTheBroker() {
        worker.acknowledge(0, 3, ACCEPT, RELEASE, REJECT, ACCEPT);
        worker.acknowledge(4, 9, ACCEPT);

        broker.target().stop();
        broker.target().start();

        assertThat(WorkQueue.next(queue.consumer(Map.of())))
                .map(record -> record.offset() + " x" + record.deliveryCount().orElseThrow())
                .containsExactly("1 x2");
    }
}
