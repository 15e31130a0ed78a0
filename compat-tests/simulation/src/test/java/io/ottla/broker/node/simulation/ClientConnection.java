package io.ottla.broker.node.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client's connection to a broker. As with TCP, requests and answers each keep their order, and a lost one holds up
 * those behind it. Requests may still arrive after the client has closed the connection.
 */
final class ClientConnection {
    final InOrder requests = new InOrder();
    final InOrder answers = new InOrder();

    private SimulatedProcess peer;
    private boolean isReset;

    /** One direction of the connection. */
    static final class InOrder {
        private final Deque<Long> expected = new ArrayDeque<>();
        private final Map<Long, Runnable> arrived = new HashMap<>();

        void expect(long request) {
            expected.add(request);
        }

        boolean expects(long request) {
            return expected.contains(request);
        }

        /** Runs {@code delivery} once all earlier messages are delivered. */
        void arrive(long request, Runnable delivery) {
            arrived.put(request, delivery);
            while (!expected.isEmpty() && arrived.containsKey(expected.getFirst())) {
                arrived.remove(expected.removeFirst()).run();
            }
        }

        /** Drops the messages that are still expected, and returns their numbers. */
        List<Long> drop() {
            List<Long> dropped = List.copyOf(expected);
            expected.clear();
            return dropped;
        }
    }

    boolean isIdle() {
        return answers.expected.isEmpty();
    }

    /** True if the process still reads from this connection. The first request binds it to a process. */
    boolean reaches(SimulatedProcess process) {
        peer = peer == null ? process : peer;
        return peer == process && !isReset;
    }

    /** Notes that the broker reads no further request. */
    void reset() {
        isReset = true;
    }
}
