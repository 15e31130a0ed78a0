package io.ottla.broker.part;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Threads;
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
 * @param hooks what the features have added to the core
 */
public record Node(
        NodeConfig settings,
        Machine machine,
        Consumer<Throwable> onFatal,
        MetricsRegistry metrics,
        StartedParts parts,
        StartProgress progress,
        MutationQuotas mutations,
        StateBudget budget,
        Refusals refusals,
        Hooks hooks) {

    public Disk disk() {
        return machine.disk();
    }

    /** The time, in milliseconds since the epoch. */
    public LongSupplier clockMs() {
        return machine::nowMs;
    }

    public RandomGenerator random() {
        return machine.random();
    }

    public Threads threads() {
        return machine.threads();
    }

    public int id() {
        return settings.node().nodeId();
    }

    /**
     * Reports that the node cannot go on. If the node is still starting, the start fails with this error. If it runs
     * already, {@link #onFatal} gets the error. Any thread may call this method.
     */
    public void fail(BrokerStartException cause) {
        if (!progress.fail(cause)) {
            onFatal.accept(cause);
        }
    }
}
