package io.ottla.broker.node.simulation;

import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.WatchedPort;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** An I/O loop of a simulated node, whose messages come from {@code address}. */
record SimulatedLoop(SimulatedProcess process, TaskQueue tasks, int address) implements PeerLoop {
    @Override
    public void execute(Runnable task) {
        tasks.execute(task);
    }

    /** Hands the loop an event of the network. */
    void arrive(Runnable event) {
        tasks.execute(event);
        process.wake();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        tasks.after(delayMs, task);
    }

    @Override
    public long steadyMs() {
        return process.steadyMs();
    }

    @Override
    public PeerCalls open(PeerSettings settings, RandomGenerator random) {
        return settings.clientId().equals(SourceCluster.CLIENT_ID)
                ? new SimulatedConnections(
                        this,
                        process.cluster.otherSite(),
                        SimulatedSites.addressAtSource(process.id),
                        settings.clientId())
                : new SimulatedConnections(this, process.cluster, address, settings.clientId());
    }

    @Override
    public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        SimulatedPort port = process.cluster.portAt(node);
        Watch watch = new Watch(onChange);
        port.watch(isOpen -> {
            if (process.cluster.network().isOpen(port.address, address)) {
                arrive(() -> watch.see(isOpen));
            }
        });
        return watch;
    }

    private static final class Watch implements WatchedPort {
        private Consumer<WatchedPort.State> onChange;
        private WatchedPort.State state = WatchedPort.State.UNREACHED;

        Watch(Consumer<WatchedPort.State> onChange) {
            this.onChange = onChange;
        }

        void see(boolean isOpen) {
            if (isOpen != (state == WatchedPort.State.OPEN)) {
                state = isOpen ? WatchedPort.State.OPEN : WatchedPort.State.CLOSED;
                onChange.accept(state);
            }
        }

        @Override
        public WatchedPort.State state() {
            return state;
        }

        @Override
        public void close() {
            onChange = any -> {};
        }
    }
}
