package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.meter.MetricsRegistry;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.node.machine.Machine;
import io.ottla.broker.node.machine.Threads;
import io.ottla.broker.refusal.Refusals;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.disk.Disk;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The objects that a node's roles, broker and controller, share from the start of the node to its end.
 *
 * @param onFatal called on any thread when a running node cannot go on
 * @param parts the started parts. Owned by the thread that starts the node, and then by the one that stops it
 * @param progress the progress of the start; safe for use by several threads
 */
record Node(
        NodeConfig settings,
        Machine machine,
        Consumer<Throwable> onFatal,
        MetricsRegistry metrics,
        StartedParts parts,
        StartProgress progress,
        MutationQuotas mutations,
        StateBudget budget,
        Refusals refusals) {

    Disk disk() {
        return machine.disk();
    }

    /** The time, in milliseconds since the epoch. */
    LongSupplier clockMs() {
        return machine::nowMs;
    }

    RandomGenerator random() {
        return machine.random();
    }

    Threads threads() {
        return machine.threads();
    }

    int id() {
        return settings.node().nodeId();
    }

    /**
     * Reports that the node cannot go on. If the node is still starting, the start fails with this error. If it runs
     * already, {@link #onFatal} gets the error. Any thread may call this method.
     */
    void fail(BrokerStartException cause) {
        if (!progress.fail(cause)) {
            onFatal.accept(cause);
        }
    }
}
