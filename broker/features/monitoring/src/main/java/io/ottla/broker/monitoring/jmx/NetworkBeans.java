package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.NetworkProbe;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The connections of a server's listeners, and the idle share of its I/O loops. */
final class NetworkBeans implements NetworkProbe {
    private static final Shape<Connections> CONNECTIONS = new Shape<Connections>()
            .with("connection-count", each -> (double) each.open())
            .with("connection-creation-total", each -> (double) each.created.sum())
            .with("connection-creation-rate", each -> each.creations.oneMinuteRate())
            .with("connection-close-total", each -> (double) each.closed.sum())
            .with("connection-close-rate", each -> each.closings.oneMinuteRate());

    private final Registry registry;
    private final Map<String, Connections> byListener = new HashMap<>();
    private final List<Thread> loops = new CopyOnWriteArrayList<>();

    private final class Connections implements Ticking {
        private final LongAdder created = new LongAdder();
        private final LongAdder closed = new LongAdder();
        private final Meter creations = new Meter("connections", created::sum, registry.clockNs());
        private final Meter closings = new Meter("connections", closed::sum, registry.clockNs());

        long open() {
            // Read first, so that the difference is never negative.
            long ended = closed.sum();
            return created.sum() - ended;
        }

        @Override
        public void tick() {
            creations.tick();
            closings.tick();
        }
    }

    NetworkBeans(Registry registry, List<BoundListener> listeners) {
        this.registry = registry;
        for (BoundListener listener : listeners) {
            Connections connections = new Connections();
            byListener.put(listener.name(), connections);
            String name = "kafka.server:type=socket-server-metrics,listener=" + Bean.quoted(listener.name())
                    + ",networkProcessor=0";
            registry.add(() -> List.of(CONNECTIONS.bean(name, connections)));
        }
    }

    /** Shows the share of time in which the loops use no CPU. A node has one such bean. */
    void showIdleShare() {
        Meter busy = new Meter("percent", TimeUnit.NANOSECONDS, this::cpuNs, registry.clockNs());
        Shape<Meter> idle =
                Shape.gauge(meter -> Math.clamp(1 - meter.oneMinuteRate() / Math.max(1, loops.size()), 0.0, 1.0));
        registry.add(
                () -> List.of(idle.bean("kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent", busy)));
    }

    private long cpuNs() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return loops.stream()
                .mapToLong(loop -> threads.getThreadCpuTime(loop.threadId()))
                .sum();
    }

    @Override
    public void loopRunsOn(Thread thread) {
        loops.add(thread);
    }

    @Override
    public void connected(String listenerName) {
        byListener.get(listenerName).created.increment();
    }

    @Override
    public void disconnected(String listenerName) {
        byListener.get(listenerName).closed.increment();
    }
}
