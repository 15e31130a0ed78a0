package io.ottla.storage.producer;

import static io.ottla.storage.producer.ProducerTestBed.PRODUCER;
import static io.ottla.storage.producer.ProducerTestBed.assertAccepted;
import static io.ottla.storage.producer.ProducerTestBed.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

/**
 * Transactional records are appended only if the transaction coordinator has confirmed the transaction (KIP-890).
 * Before the coordinator is asked, the partition gives out a ticket. The first batch is then appended with that ticket.
 * The ticket becomes invalid if the transaction ends meanwhile.
 */
class VerificationTest {
    private static final int EXPIRATION_MS = 60_000;

    private final ProducerTestBed bed = new ProducerTestBed(new ProducerSettings(EXPIRATION_MS, true));

    @Test
    void refusesTheFirstBatchOfATransactionWithoutATicket() {
        assertRejected(bed.appendInTransaction(PRODUCER, 0, 0, 1), ErrorCode.INVALID_TXN_STATE);
        assertAccepted(bed.append(PRODUCER, 0, 0, 1));
    }

    @Test
    void onlyTheFirstBatchOfATransactionNeedsATicket() {
        long ticket = ticket(0, 0, false);
        assertAccepted(bed.append(bed.records(PRODUCER, 0, 0, 1, true), ticket));
        assertThat(verify(0, 1, false)).isInstanceOf(Verification.NotNeeded.class);
        assertAccepted(bed.appendInTransaction(PRODUCER, 0, 1, 1));
    }

    @Test
    void batchesThatWaitTogetherShareATicket() {
        assertThat(ticket(0, 0, false)).isEqualTo(ticket(0, 1, false));
    }

    @Test
    void aMarkerInvalidatesTheTicket() {
        long ticket = ticket(0, 0, false);
        bed.end(PRODUCER, 0, false);
        assertRejected(bed.append(bed.records(PRODUCER, 0, 0, 1, true), ticket), ErrorCode.INVALID_TXN_STATE);
        assertThat(ticket(0, 0, false)).isNotEqualTo(ticket);
    }

    @Test
    void aMarkerKeepsTheTicketOfTheNextTransaction() {
        long ticket = ticket(1, 0, true);
        bed.end(PRODUCER, 1, true);
        assertAccepted(bed.append(bed.records(PRODUCER, 1, 0, 1, true), ticket));
    }

    @Test
    void aLateMarkerKeepsTheTicketOnlyForALaterTransaction() {
        long ticket = ticket(0, 0, true);
        assertThat(ticket(3, 0, true)).isEqualTo(ticket);
        bed.end(PRODUCER, 1, true);
        assertRejected(bed.append(bed.records(PRODUCER, 0, 0, 1, true), ticket), ErrorCode.INVALID_PRODUCER_EPOCH);
        assertAccepted(bed.append(bed.records(PRODUCER, 3, 0, 1, true), ticket));
    }

    @Test
    void refusesToVerifyAFencedProducer() {
        bed.append(PRODUCER, 5, 0, 1);
        assertThat(verify(4, 0, false))
                .isInstanceOfSatisfying(
                        Verification.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH));
        assertRejected(bed.appendInTransaction(PRODUCER, 4, 1, 1), ErrorCode.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void anOpenTransactionOfAnOlderEpochDoesNotAdmitBatches() {
        assertAccepted(bed.append(bed.records(PRODUCER, 0, 0, 1, true), ticket(0, 0, false)));
        assertThat(verify(1, 0, false)).isInstanceOf(Verification.Needed.class);
        assertRejected(bed.appendInTransaction(PRODUCER, 1, 0, 1), ErrorCode.INVALID_TXN_STATE);
    }

    /**
     * Two batches wait for the coordinator's answer, with the sequences 0 and 3. The first may be refused for a
     * temporary reason, and sent again. If the second were appended meanwhile, the first would always be refused as out
     * of order.
     */
    @Test
    void aLaterBatchDoesNotOvertakeAWaitingOne() {
        long ticket = ticket(0, 3, false);
        assertThat(ticket(0, 0, false)).isEqualTo(ticket);
        assertRejected(
                bed.append(bed.records(PRODUCER, 0, 3, 1, true), ticket), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertAccepted(bed.append(bed.records(PRODUCER, 0, 0, 3, true), ticket));
        assertAccepted(bed.appendInTransaction(PRODUCER, 0, 3, 1));
    }

    @Test
    void aNewEpochForgetsTheWaitingSequencesOfTheOldOne() {
        ticket(0, 0, false);
        long ticket = ticket(1, 2, false);
        assertAccepted(bed.append(bed.records(PRODUCER, 1, 2, 1, true), ticket));
    }

    @Test
    void withAnEpochForEachTransactionAnUnknownProducerStartsAtSequenceZero() {
        long ticket = ticket(0, 2, true);
        assertRejected(
                bed.append(bed.records(PRODUCER, 0, 2, 1, true), ticket), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        ticket(0, 0, true);
        assertAccepted(bed.append(bed.records(PRODUCER, 0, 0, 1, true), ticket));
    }

    @Test
    void ticketsExpireWithTheirProducers() {
        long ticket = ticket(0, 0, false);
        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS - 1);
        assertThat(ticket(0, 0, false)).isEqualTo(ticket);
        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS);
        assertThat(ticket(0, 0, false)).isNotEqualTo(ticket);
    }

    @Test
    void verificationCanBeSwitchedOff() {
        bed.table.configure(new ProducerSettings(EXPIRATION_MS, false));
        assertAccepted(bed.appendInTransaction(PRODUCER, 0, 0, 1));
    }

    @Test
    void acceptsBatchesThatNeedNoVerification() {
        assertAccepted(bed.append(bed.records(PRODUCER, 0, 0, 1, true), Verification.NOT_ASKED_FOR));
    }

    private Verification verify(int epoch, int sequence, boolean supportsEpochBump) {
        return bed.table.verify(
                new VerificationRequest(PRODUCER, (short) epoch, sequence, supportsEpochBump), bed.nowMs);
    }

    private long ticket(int epoch, int sequence, boolean supportsEpochBump) {
        return ((Verification.Needed) verify(epoch, sequence, supportsEpochBump)).ticket();
    }
}
