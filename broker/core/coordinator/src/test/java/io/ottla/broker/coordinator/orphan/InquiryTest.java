package io.ottla.broker.coordinator.orphan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A producer counts as unknown only if each coordinator says so. Broker 1 coordinates, 2 follows, and 3 is fenced. */
class InquiryTest {

    private static final ReplicaList REPLICAS = ReplicaList.of(1, 2, 3);

    private final Inquiry inquiry = new Inquiry(
            1,
            Map.of(0, PartitionRegistration.created(REPLICAS, Collections.nCopies(3, new Uuid(0, 0)), REPLICAS)),
            broker -> broker != 3);

    private static Optional<Answers> answer(Verdict verdict, Integer... coordinators) {
        return OrphanField.answersIn(OrphanField.response(new Answers(List.of(coordinators), List.of(verdict))));
    }

    private Verdict after(Optional<Answers> ofLeader, Optional<Answers> ofFollower) {
        assertThat(inquiry.awaited()).containsExactly(1, 2);
        inquiry.answered(1, ofLeader);
        inquiry.answered(2, ofFollower);
        return inquiry.verdicts().getFirst();
    }

    @Test
    void aProducerThatNoneKnowsIsUnknown() {
        assertThat(after(answer(Verdict.UNKNOWN, 0), answer(Verdict.UNKNOWN))).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void aCoordinatorThatIsBetweenTwoBrokersIsMissed() {
        assertThat(after(answer(Verdict.UNKNOWN), answer(Verdict.UNKNOWN))).isEqualTo(Verdict.UNSURE);
    }

    @Test
    void theClaimOfASuccessorBeatsAStaleCoordinator() {
        assertThat(after(answer(Verdict.UNKNOWN, 0), answer(Verdict.CLAIMED, 0)))
                .isEqualTo(Verdict.CLAIMED);
    }

    @Test
    void aSilentFollowerMayHaveTakenOver() {
        assertThat(after(answer(Verdict.UNKNOWN, 0), Optional.empty())).isEqualTo(Verdict.UNSURE);
    }

    @Test
    void theEmptyListOfKafkaProvesNothing() {
        assertThat(after(OrphanField.answersIn(new ListTransactionsResponse()), answer(Verdict.UNKNOWN)))
                .isEqualTo(Verdict.UNSURE);
    }
}
