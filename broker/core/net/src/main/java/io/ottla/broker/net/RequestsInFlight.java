package io.ottla.broker.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The requests of one connection whose answers have not been encoded, in the order of their arrival. Only the oldest
 * may have the socket, and only while it is alone. Owned by the connection's I/O loop.
 */
final class RequestsInFlight {
    private final Deque<Exchange> exchanges = new ArrayDeque<>();

    /** The pipeline of the newest request. */
    private Pipeline pipeline = Pipeline.NONE;

    int size() {
        return exchanges.size();
    }

    boolean isEmpty() {
        return exchanges.isEmpty();
    }

    /** The action may answer requests. */
    void forEach(Consumer<Exchange> action) {
        if (!exchanges.isEmpty()) {
            List.copyOf(exchanges).forEach(action);
        }
    }

    /** The request that is answered next; null when there is none. */
    Exchange oldest() {
        return exchanges.peek();
    }

    /** Removes and returns the oldest request if another thread has sent its response; otherwise returns null. */
    Exchange takeSent() {
        return !exchanges.isEmpty() && exchanges.peek().isSent() ? exchanges.remove() : null;
    }

    /** Tells the oldest request that another one has arrived. */
    void announceNext() {
        if (!exchanges.isEmpty()) {
            exchanges.peek().nextArrived();
        }
    }

    /** True if a request of this pipeline may be handled now. */
    boolean admits(Pipeline next) {
        return exchanges.isEmpty() || (next == pipeline && next != Pipeline.NONE);
    }

    /** True if the next request has to wait, whatever its pipeline is. */
    boolean admitsNone() {
        return !admits(pipeline);
    }

    /** Makes the connection's next request wait until all are answered. */
    void holdNext() {
        if (!exchanges.isEmpty()) {
            exchanges.getLast().holdNext();
        }
    }

    void add(Exchange exchange) {
        pipeline = exchange.pipeline();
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
        if (!exchanges.isEmpty()) {
            exchanges.peek().beginEncoding();
        }
        Exchange oldest = exchanges.peek();
        return oldest != null && oldest.answer() != null ? exchanges.remove() : null;
    }
}
