package io.ottla.broker.node.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A port of a {@link SimulatedHost}.
 *
 * <pre>
 *   closed ──bind──► silent ──accept──► accepting ──close──► closed
 *                       ▲──────power failure────┘
 * </pre>
 */
final class SimulatedPort {
    final int address;
    private final List<Runnable> connecting = new ArrayList<>();
    private final List<Consumer<Boolean>> watchers = new ArrayList<>();
    private Optional<SimulatedListener> accepting = Optional.empty();
    private boolean isClosed = true;

    SimulatedPort(int address) {
        this.address = address;
    }

    /** Calls {@code then} with the listener, or with none if the port is closed. A silent port lets it wait. */
    void connect(Consumer<Optional<SimulatedListener>> then) {
        if (isClosed || accepting.isPresent()) {
            then.accept(accepting);
        } else {
            connecting.add(() -> then.accept(accepting));
        }
    }

    Optional<SimulatedListener> accepting() {
        return accepting;
    }

    /** Tells {@code isOpen} the port's state, now and at each change. */
    void watch(Consumer<Boolean> isOpen) {
        watchers.add(isOpen);
        isOpen.accept(!isClosed);
    }

    boolean isClosed() {
        return isClosed;
    }

    void bind() {
        isClosed = false;
        watchers.forEach(watcher -> watcher.accept(true));
    }

    void accept(SimulatedListener listener) {
        accepting = Optional.of(listener);
        answer();
    }

    /** Refuses the connections of the watchers alone, as a firewall or a proxy before the controllers may. */
    void refuseWatchers() {
        watchers.forEach(watcher -> watcher.accept(false));
    }

    void fallSilent() {
        accepting = Optional.empty();
    }

    void close() {
        accepting = Optional.empty();
        isClosed = true;
        watchers.forEach(watcher -> watcher.accept(false));
        answer();
    }

    private void answer() {
        connecting.forEach(Runnable::run);
        connecting.clear();
    }
}
