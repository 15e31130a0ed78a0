package io.ottla.broker.coordinator.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The network in simulations of transactions. Messages of {@link #send} are normal messages. They may get lost, arrive
 * twice, or arrive in another order. Messages of {@link #sendInOrder} use the connection that {@code channel} names.
 * The messages of one connection arrive in order and at most once. Messages of {@link #sendWithin} stay within a
 * process. They may be late, but arrive exactly once. For use by one thread.
 */
final class SimulatedNetwork {
    private static final String NO_ORDER = "";
    private static final String WITHIN = "within the process ";

    private final Random random;
    private final List<Envelope> underWay = new ArrayList<>();
    private final List<Envelope> heldUp = new ArrayList<>();

    private long sentWithin;

    private record Envelope(String channel, Runnable delivery) {}

    SimulatedNetwork(Random random) {
        this.random = random;
    }

    void send(Runnable delivery) {
        underWay.add(new Envelope(NO_ORDER, delivery));
    }

    void sendInOrder(String channel, Runnable delivery) {
        underWay.add(new Envelope(channel, delivery));
    }

    void sendWithin(Runnable delivery) {
        sentWithin++;
        underWay.add(new Envelope(WITHIN + sentWithin, delivery));
    }

    /** Closes a connection and loses its messages. */
    void close(String channel) {
        underWay.removeIf(envelope -> envelope.channel().equals(channel));
    }

    /** Picks a random message. If it is a normal one, holds it back until {@link #release}. */
    void holdUp() {
        if (underWay.isEmpty()) {
            return;
        }
        int index = random.nextInt(underWay.size());
        if (underWay.get(index).channel().equals(NO_ORDER)) {
            heldUp.add(underWay.remove(index));
        }
    }

    /** Sends a message that is held back until {@link #release}. */
    void sendStuck(Runnable delivery) {
        heldUp.add(new Envelope(NO_ORDER, delivery));
    }

    /** Lets all messages continue that were held back. */
    void release() {
        underWay.addAll(heldUp);
        heldUp.clear();
    }

    boolean isEmpty() {
        return underWay.isEmpty();
    }

    /** Delivers one message. Under faults, a normal message may be delivered again later. */
    void deliver(boolean faulty) {
        if (underWay.isEmpty()) {
            return;
        }
        int index = firstOfChannel(random.nextInt(underWay.size()));
        Envelope envelope = underWay.get(index);
        boolean repeats = faulty && envelope.channel().equals(NO_ORDER) && random.nextInt(30) == 0;
        if (!repeats) {
            underWay.remove(index);
        }
        envelope.delivery().run();
    }

    void lose() {
        if (underWay.isEmpty()) {
            return;
        }
        int index = firstOfChannel(random.nextInt(underWay.size()));
        if (!underWay.get(index).channel().startsWith(WITHIN)) {
            underWay.remove(index);
        }
    }

    private int firstOfChannel(int index) {
        String channel = underWay.get(index).channel();
        if (channel.equals(NO_ORDER)) {
            return index;
        }
        for (int i = 0; i < index; i++) {
            if (underWay.get(i).channel().equals(channel)) {
                return i;
            }
        }
        return index;
    }
}
