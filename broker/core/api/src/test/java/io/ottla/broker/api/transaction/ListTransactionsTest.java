package io.ottla.broker.api.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.TransactionBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsRequest;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests ListTransactions and DescribeTransactions. */
class ListTransactionsTest {
    private final TransactionBroker transactions = new TransactionBroker();

    private ListTransactionsResponse list(int version, ListTransactionsRequest request) {
        var answered = transactions.broker.send(transactions.list, version, request);
        transactions.broker.settle();
        transactions.regexThread.finish();
        return answered.response();
    }

    private static List<String> ids(ListTransactionsResponse response) {
        return response.transactionStates().stream()
                .map(state -> state.transactionalId() + " " + state.transactionState() + " " + state.producerId())
                .toList();
    }

    @Test
    void allIdsOfAllCoordinatorsAreListed() {
        transactions.init(5);
        assertThat(ids(list(0, new ListTransactionsRequest()))).containsExactly("transfer Empty 4000");
    }

    @Test
    void filtersSelectByTransactionalIdStateAndProducer() {
        transactions.init(5);
        ListTransactionsResponse response =
                list(0, new ListTransactionsRequest().stateFilters(List.of("Ongoing", "Nonsense")));
        assertThat(response.transactionStates()).isEmpty();
        assertThat(response.unknownStateFilters()).containsExactly("Nonsense");
        assertThat(ids(list(2, new ListTransactionsRequest().transactionalIdPattern("trans.*"))))
                .hasSize(1);
        assertThat(ids(list(2, new ListTransactionsRequest().transactionalIdPattern("rans"))))
                .isEmpty();
        assertThat(ids(list(0, new ListTransactionsRequest().producerIdFilters(List.of(3L)))))
                .isEmpty();
    }

    @Test
    void noShardCompilesOrMatchesThePattern() {
        transactions.init(5);
        var valid = transactions.broker.send(
                transactions.list, 2, new ListTransactionsRequest().transactionalIdPattern("t.*"));
        var invalid = transactions.broker.send(
                transactions.list, 2, new ListTransactionsRequest().transactionalIdPattern("("));
        transactions.broker.settle();
        assertThat(List.of(valid, invalid)).noneMatch(answered -> answered.isAnswered());

        transactions.regexThread.finish();
        assertThat(ids(valid.response())).containsExactly("transfer Empty 4000");
        assertThat(invalid.response().errorCode()).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION.code());
    }

    @Test
    void aFloodOfPatternsIsToldToAskAgain() {
        var request = new ListTransactionsRequest().transactionalIdPattern("x{1000}y{400}");
        var all = IntStream.range(0, 200)
                .mapToObj(i -> transactions.broker.send(transactions.list, 2, request))
                .toList();
        transactions.broker.settle();
        transactions.regexThread.finish();

        assertThat(all)
                .extracting(answered -> ErrorCode.forCode(answered.response().errorCode()))
                .startsWith(ErrorCode.NONE)
                .endsWith(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void anInvalidPatternIsRefused() {
        ListTransactionsResponse response = list(2, new ListTransactionsRequest().transactionalIdPattern("(("));
        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
    }

    @Test
    void aPatternThatIsTooLargeIsRefused() {
        ListTransactionsResponse response =
                list(2, new ListTransactionsRequest().transactionalIdPattern("a{1000}".repeat(100)));
        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
    }

    @Test
    void idsAreDescribedInTheOrderOfTheRequest() {
        transactions.init(5);
        DescribeTransactionsRequest request =
                new DescribeTransactionsRequest().transactionalIds(List.of("unknown", "", TransactionBroker.ID));
        assertThat(transactions.broker.call(transactions.describe, 0, request).transactionStates())
                .extracting(state -> state.transactionalId() + " " + ErrorCode.forCode(state.errorCode()) + " "
                        + state.transactionState())
                .containsExactly("unknown TRANSACTIONAL_ID_NOT_FOUND ", " INVALID_REQUEST ", "transfer NONE Empty");
    }
}
