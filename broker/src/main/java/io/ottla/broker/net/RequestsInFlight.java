package io.ottla.broker.net;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The requests of one connection whose answers have not been encoded, in the order of their arrival. Only the oldest
 * may have the socket, and only while it is alone. Owned by the connection's I/O loop.
 */
final class RequestsInFlight {
    private final Queue<Exchange> exchanges = new ArrayDeque<>();

    int size() {
        return exchanges.size();
    }

    boolean isEmpty() {
        return exchanges.isEmpty();
    }

    /** The request that is answered next; null when there is none. */
    Exchange oldest() {
        return exchanges.peek();
    }

    /** Tells the oldest request that another one has arrived. Ends it if another thread has sent its response. */
    void announceNext() {
        if (!exchanges.isEmpty() && exchanges.peek().isSent()) {
            exchanges.remove().end();
        }
        if (!exchanges.isEmpty()) {
            exchanges.peek().nextArrived();
        }
    }

    void add(Exchange exchange) {
        recallSocket();
        exchanges.add(exchange);
    }

    /** Takes the socket back from the oldest request, so that its answer wakes the loop. */
    void recallSocket() {
        if (!exchanges.isEmpty()) {
            exchanges.peek().recallSocket();
        }
    }

    /** Removes and returns the oldest request if it has its answer; otherwise returns null. */
    Exchange takeAnswered() {
        Exchange oldest = exchanges.peek();
        return oldest != null && oldest.answer() != null ? exchanges.remove() : null;
    }
}
