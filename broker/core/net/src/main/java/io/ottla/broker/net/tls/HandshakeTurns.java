package io.ottla.broker.net.tls;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.Executor;

/**
 * The handshakes that wait for the loop of an HTTP port. Each takes milliseconds, so the loop computes one in a turn, and
 * serves its other connections in between. Addresses take turns. The newest handshake of an address is first, since
 * the older ones of a flood are closed before they could end. Owned by that loop.
 */
public final class HandshakeTurns {
    private final Executor nextTurn;

    /** No set is empty. */
    private final SequencedMap<InetAddress, SequencedSet<Runnable>> waiting = new LinkedHashMap<>();

    private boolean isTurnDue;

    /** @param nextTurn runs a task after the loop has read its sockets again */
    public HandshakeTurns(Executor nextTurn) {
        this.nextTurn = nextTurn;
    }

    void add(InetAddress client, Runnable handshake) {
        waiting.computeIfAbsent(client, any -> new LinkedHashSet<>()).add(handshake);
        askForTurn();
    }

    void remove(InetAddress client, Runnable handshake) {
        waiting.computeIfPresent(client, (same, own) -> own.remove(handshake) && own.isEmpty() ? null : own);
    }

    private void askForTurn() {
        if (!isTurnDue && !waiting.isEmpty()) {
            isTurnDue = true;
            nextTurn.execute(this::takeTurn);
        }
    }

    private void takeTurn() {
        isTurnDue = false;
        Map.Entry<InetAddress, SequencedSet<Runnable>> first = waiting.pollFirstEntry();
        if (first != null) {
            Runnable handshake = first.getValue().removeLast();
            if (!first.getValue().isEmpty()) {
                waiting.putLast(first.getKey(), first.getValue());
            }
            askForTurn();
            handshake.run();
        }
    }
}
