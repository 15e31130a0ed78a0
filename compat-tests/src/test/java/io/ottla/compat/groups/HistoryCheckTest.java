package io.ottla.compat.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.groups.Event.Assigned;
import io.ottla.compat.groups.Event.Committed;
import io.ottla.compat.groups.Event.CoordinatorKilled;
import io.ottla.compat.groups.Event.Crashed;
import io.ottla.compat.groups.Event.Delivered;
import io.ottla.compat.groups.Event.Lost;
import io.ottla.compat.groups.Event.Revoked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link HistoryCheck}, which examines the events that the members of a consumer group have seen. It must find
 * each kind of violation, such as two owners of a partition at a time. It must accept correct histories.
 */
class HistoryCheckTest {
    private static final TopicPartition P = new TopicPartition("t", 0);
    private static final TopicPartition Q = new TopicPartition("t", 1);

    private final List<Event> history = new ArrayList<>();

    private void assigned(String member) {
        history.add(new Assigned(member, P));
    }

    private void revoked(String member) {
        history.add(new Revoked(member, P));
    }

    private void lost(String member) {
        history.add(new Lost(member, P));
    }

    private void delivered(String member, long... offsets) {
        for (long offset : offsets) {
            history.add(new Delivered(member, P, offset));
        }
    }

    private void committed(String member, long offset) {
        history.add(new Committed(member, P, offset));
    }

    private List<String> violations() {
        return HistoryCheck.violations(history, Map.of(), Map.of());
    }

    @Test
    void aHandoverAfterACommitIsAccepted() {
        assigned("a");
        delivered("a", 0, 1, 2);
        committed("a", 3);
        revoked("a");
        assigned("b");
        delivered("b", 3, 4);
        committed("b", 5);
        assertThat(HistoryCheck.violations(history, Map.of(), Map.of(P, 5L))).isEmpty();
    }

    @Test
    void aGroupMustBeginAtTheOffsetCommittedBeforeTheHistory() {
        assigned("a");
        delivered("a", 7, 8);
        assertThat(HistoryCheck.violations(history, Map.of(P, 7L), Map.of(P, 9L)))
                .isEmpty();
        assertThat(HistoryCheck.violations(history, Map.of(P, 6L), Map.of(P, 9L)))
                .hasSize(1);
    }

    @Test
    void twoOwnersAtATimeAreFound() {
        assigned("a");
        assigned("b");
        revoked("a");
        assertThat(violations()).singleElement().asString().contains("event 1", "still owned by a");
    }

    @Test
    void twoOwnersUntilTheEndAreFound() {
        assigned("a");
        assigned("b");
        assertThat(violations()).hasSize(1);
    }

    @Test
    void aLostPartitionMayHaveANewOwnerBeforeTheOldOneKnows() {
        assigned("a");
        delivered("a", 0, 1);
        assigned("b");
        delivered("b", 0);
        lost("a");
        assertThat(violations()).isEmpty();
    }

    @Test
    void deliveryToAFormerOwnerIsFound() {
        assigned("a");
        delivered("a", 0);
        assigned("b");
        delivered("a", 1);
        lost("a");
        assertThat(violations()).singleElement().asString().contains("event 3", "has another owner already");
    }

    @Test
    void aCommitOfAFormerOwnerIsFound() {
        assigned("a");
        delivered("a", 0);
        assigned("b");
        committed("a", 1);
        lost("a");
        assertThat(violations()).singleElement().asString().contains("event 3", "is not owned");
    }

    @Test
    void deliveryWithoutAnAssignmentIsFound() {
        delivered("a", 0);
        assertThat(violations()).singleElement().asString().contains("is not owned");
    }

    @Test
    void deliveryAfterARevocationIsFound() {
        assigned("a");
        revoked("a");
        delivered("a", 0);
        assertThat(violations()).singleElement().asString().contains("event 2", "is not owned");
    }

    @Test
    void aRevocationWithoutAnAssignmentIsFound() {
        revoked("a");
        assertThat(violations()).singleElement().asString().contains("was not owned");
    }

    @Test
    void aSecondAssignmentToTheOwnerIsFound() {
        assigned("a");
        assigned("a");
        assertThat(violations()).singleElement().asString().contains("already owned by this member");
    }

    @Test
    void aGapIsFound() {
        assigned("a");
        delivered("a", 0, 2);
        assertThat(violations()).singleElement().asString().contains("event 2", "should be offset 1");
    }

    @Test
    void aSecondDeliveryToTheOwnerIsFound() {
        assigned("a");
        delivered("a", 0, 0);
        assertThat(violations()).singleElement().asString().contains("should be offset 1");
    }

    @Test
    void aNewOwnerThatSkipsRecordsIsFound() {
        assigned("a");
        delivered("a", 0, 1);
        committed("a", 2);
        revoked("a");
        assigned("b");
        delivered("b", 3);
        assertThat(violations()).singleElement().asString().contains("should begin at the committed 2");
    }

    @Test
    void aNewOwnerThatRepeatsCommittedRecordsIsFound() {
        assigned("a");
        delivered("a", 0, 1);
        committed("a", 2);
        revoked("a");
        assigned("b");
        delivered("b", 1);
        assertThat(violations()).singleElement().asString().contains("should begin at the committed 2");
    }

    @Test
    void afterACrashANewOwnerBeginsBetweenCommitAndLastDelivery() {
        for (long begin : List.of(1L, 2L, 3L)) {
            history.clear();
            crashAfterDeliveringThree();
            delivered("b", begin);
            assertThat(violations()).as("from " + begin).isEmpty();
        }
        for (long begin : List.of(0L, 4L)) {
            history.clear();
            crashAfterDeliveringThree();
            delivered("b", begin);
            assertThat(violations()).as("from " + begin).hasSize(1);
        }
    }

    @Test
    void onlyAKilledCoordinatorMayHaveStoredACommitThatItHasNotConfirmed() {
        for (boolean isKilled : List.of(true, false)) {
            history.clear();
            assigned("a");
            delivered("a", 0);
            committed("a", 1);
            delivered("a", 1, 2);
            if (isKilled) {
                history.add(new CoordinatorKilled("a"));
            }
            lost("a");
            assigned("b");
            delivered("b", 3);
            assertThat(violations()).hasSize(isKilled ? 0 : 1);
        }
    }

    private void crashAfterDeliveringThree() {
        assigned("a");
        delivered("a", 0);
        committed("a", 1);
        delivered("a", 1, 2);
        history.add(new Crashed("a"));
        assigned("b");
    }

    @Test
    void aCommitOfUndeliveredRecordsIsFound() {
        assigned("a");
        delivered("a", 0);
        committed("a", 2);
        assertThat(violations()).singleElement().asString().contains("should be 1");
    }

    @Test
    void undeliveredRecordsAreFound() {
        assigned("a");
        delivered("a", 0, 1);
        assertThat(HistoryCheck.violations(history, Map.of(), Map.of(P, 3L, Q, 0L)))
                .containsExactly("t-0: delivered up to 2 of 3");
        assertThat(HistoryCheck.violations(history, Map.of(), Map.of(P, 2L, Q, 1L)))
                .containsExactly("t-1: delivered up to 0 of 1");
    }

    @Test
    void eventsCanBeParsedFromTheirLines() {
        assigned("a");
        revoked("a");
        lost("a");
        delivered("a", 7);
        committed("a", 8);
        history.add(new Crashed("a"));
        assertThat(history.stream().map(Event::line).map(Event::parse)).isEqualTo(history);
    }
}
