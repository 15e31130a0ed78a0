package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.ID;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.OLD;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.DescribeTransactionsResponse.TopicData;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests DescribeTransactions and ListTransactions.
 *
 * <p>A {@link CoordinatorRun} runs the coordinator. {@code OLD} clients keep their producer epoch after a transaction,
 * as all did before KIP-890. {@code P0} is partition 0 of the topic {@code accounts}.
 */
class DescriptionsTest {
    private static final TransactionFilter ALL = new TransactionFilter(Set.of(), Optional.empty(), -1);

    private final CoordinatorRun run = new CoordinatorRun(2);

    private DescribeTransactionsResponse.TransactionState described() {
        return ((TransactionAnswer.Described) run.ask(new TransactionCommand.Describe(ID))).state();
    }

    private List<String> listed(TransactionFilter filter) {
        return ((TransactionAnswer.Listed) run.ask(new TransactionCommand.ListFrom("", 100, filter)))
                .states().stream()
                        .map(ListTransactionsResponse.TransactionState::transactionalId)
                        .toList();
    }

    private ProducerIdAndEpoch init(String id) {
        return ((TransactionAnswer.Initialised) run.ask(
                        new TransactionCommand.InitialiseProducer(id, 1_000, Optional.empty(), OptionalLong.empty())))
                .producer();
    }

    @Test
    void anOpenTransactionIsDescribedCompletely() {
        ProducerIdAndEpoch producer = run.ongoing(OLD);
        assertThat(described())
                .isEqualTo(new DescribeTransactionsResponse.TransactionState()
                        .transactionalId(ID)
                        .transactionState("Ongoing")
                        .transactionTimeoutMs(CoordinatorRun.TIMEOUT_MS)
                        .transactionStartTimeMs(run.nowMs)
                        .producerId(producer.id())
                        .producerEpoch(producer.epoch())
                        .topics(List.of(new TopicData().topic("accounts").partitions(List.of(0, 1)))));
    }

    @Test
    void duringCompletionOnlyPartitionsWithoutMarkerAreShown() {
        run.end(run.ongoing(OLD), true, OLD);
        run.answer(run.markers(), P0, ErrorCode.NONE);
        assertThat(described().transactionState()).isEqualTo("PrepareCommit");
        assertThat(described().topics())
                .containsExactly(new TopicData().topic("accounts").partitions(List.of(1)));
    }

    @Test
    void anUnknownIdIsNotFound() {
        assertThat(run.ask(new TransactionCommand.Describe(ID))).isEqualTo(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
    }

    @Test
    void filtersSelectByStateAndProducer() {
        ProducerIdAndEpoch other = init("other");
        run.ongoing(OLD);

        assertThat(listed(ALL)).containsExactly("other", ID);
        assertThat(listed(new TransactionFilter(Set.of(other.id()), Optional.empty(), -1)))
                .containsExactly("other");
        assertThat(listed(new TransactionFilter(Set.of(), Optional.of(EnumSet.of(TransactionState.ONGOING)), -1)))
                .containsExactly(ID);
        assertThat(listed(new TransactionFilter(Set.of(), Optional.of(EnumSet.noneOf(TransactionState.class)), -1)))
                .isEmpty();
    }

    /** As in Kafka, a transactional id without a transaction passes every filter on duration. */
    @Test
    void filtersSelectTransactionsByTheirDuration() {
        init("other");
        run.ongoing(OLD);
        run.nowMs += 500;
        assertThat(listed(new TransactionFilter(Set.of(), Optional.empty(), 499)))
                .containsExactly("other", ID);
        assertThat(listed(new TransactionFilter(Set.of(), Optional.empty(), 500)))
                .containsExactly("other");
    }
}
