package io.ottla.broker.peer.client;

import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsRequest;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Lists the transactions of a coordinator. */
public final class Transactions {
    private static final String ONGOING = "Ongoing";
    private static final List<String> OPEN_STATES = List.of(ONGOING, "PrepareCommit", "PrepareAbort");
    private static final int IDS_OF_REQUEST_MAX = 500;

    private Transactions() {}

    /**
     * @param startMs by the coordinator's clock
     * @param isEnding true if its outcome is decided, and it waits for its markers
     */
    public record Open(String id, long startMs, boolean isEnding) {}

    /** Finds the coordinator of a transactional id, which can then be asked by its id. */
    public static Reply<Integer> coordinatorOf(BrokerCalls brokers, String transactionalId) throws IOException {
        return Groups.coordinatorOf(brokers, transactionalId, (byte) 1);
    }

    /** Tells if the user lacks the right for some ids. A list leaves these out without a word, so this asks for any id. */
    public static boolean areSomeHidden(BrokerCalls brokers) throws IOException {
        String anyId = "ottla-status";
        if (brokers.rights().lacks(Operation.DESCRIBE, ResourceKind.TRANSACTIONAL_ID, anyId)) {
            return true;
        }
        var request = new DescribeTransactionsRequest().transactionalIds(List.of(anyId));
        return brokers.ask(BrokerCalls.ANY, request, DescribeTransactionsResponse.class).transactionStates().stream()
                .anyMatch(one -> one.errorCode() == ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
    }

    /** Returns the producers whose transactions have no outcome yet, as far as the user may describe them. */
    public static Reply<List<Long>> undecidedProducers(BrokerCalls brokers, int coordinator) throws IOException {
        var listed = brokers.ask(
                coordinator,
                new ListTransactionsRequest().stateFilters(List.of(ONGOING)),
                ListTransactionsResponse.class);
        var ids = listed.transactionStates().stream().map(ListTransactionsResponse.TransactionState::producerId);
        return Reply.of(ids.toList(), listed.errorCode(), null);
    }

    /** Returns all transactional ids that the user may describe. */
    public static Reply<List<String>> ids(BrokerCalls brokers, int coordinator) throws IOException {
        var listed = brokers.ask(coordinator, new ListTransactionsRequest(), ListTransactionsResponse.class);
        var ids = listed.transactionStates().stream().map(ListTransactionsResponse.TransactionState::transactionalId);
        return Reply.of(ids.toList(), listed.errorCode(), null);
    }

    /** Returns the open transactions that the user may describe. */
    public static Reply<List<Open>> open(BrokerCalls brokers, int coordinator) throws IOException {
        var listed = brokers.ask(
                coordinator, new ListTransactionsRequest().stateFilters(OPEN_STATES), ListTransactionsResponse.class);
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .toList();
        List<Open> open = new ArrayList<>();
        for (List<String> some : Parts.ofAtMost(IDS_OF_REQUEST_MAX, ids)) {
            var request = new DescribeTransactionsRequest().transactionalIds(some);
            for (var one : brokers.ask(coordinator, request, DescribeTransactionsResponse.class)
                    .transactionStates()) {
                // It may have ended since it was listed.
                if (one.errorCode() == ErrorCode.NONE.code()
                        && OPEN_STATES.contains(one.transactionState())
                        && one.transactionStartTimeMs() >= 0) {
                    boolean isEnding = !one.transactionState().equals(ONGOING);
                    open.add(new Open(one.transactionalId(), one.transactionStartTimeMs(), isEnding));
                }
            }
        }
        return Reply.of(open, listed.errorCode(), null);
    }
}
