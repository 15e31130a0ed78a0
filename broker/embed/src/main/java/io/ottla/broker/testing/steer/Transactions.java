package io.ottla.broker.testing.steer;

import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Ends transactions, and waits for their markers. */
record Transactions(Brokers brokers, Patience patience) {
    private static final String TOPIC = "__transaction_state";

    /** The ids of the open transactions. */
    Set<String> open() {
        return patience.get(() -> inStates("Ongoing"));
    }

    /**
     * Aborts an open transaction. The first request of a new producer does just what a timeout does, and is told to
     * come again.
     */
    void abort(String id) {
        patience.until(() -> brokers.tell(
                brokers.coordinator(TOPIC, id).orElseThrow(),
                new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(1),
                ErrorCode.CONCURRENT_TRANSACTIONS));
    }

    /** Waits for the markers of all ended transactions. A producer's commit returns before they are written. */
    void awaitMarkers() {
        Set<String> ending = patience.get(this::ending);
        if (!ending.isEmpty()) {
            patience.until(() -> {
                ending.retainAll(ending());
                NotYetException.unless(ending.isEmpty(), "the transactions " + ending + " are not complete");
            });
        }
    }

    private Set<String> ending() throws NotYetException {
        return inStates("PrepareCommit", "PrepareAbort");
    }

    private Set<String> inStates(String... states) throws NotYetException {
        Set<String> ids = new TreeSet<>();
        for (int coordinator : brokers.leadersOf(TOPIC)) {
            brokers.ask(
                            coordinator,
                            new ListTransactionsRequest().stateFilters(List.of(states)),
                            ListTransactionsResponse.class)
                    .transactionStates()
                    .forEach(transaction -> ids.add(transaction.transactionalId()));
        }
        return ids;
    }
}
