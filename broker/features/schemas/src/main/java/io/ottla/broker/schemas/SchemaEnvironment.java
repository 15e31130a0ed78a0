package io.ottla.broker.schemas;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The parts of a node that its registry uses.
 *
 * @param pools starts a pool of this name
 */
public record SchemaEnvironment(
        Supplier<ClusterView> views,
        Network network,
        Function<String, Pool> pools,
        LongSupplier nowMs,
        LongSupplier steadyMs,
        RandomGenerator random) {

    /**
     * @param own lets this broker answer a request
     * @param connections makes new connections to other brokers; empty if no other node can join this one
     * @param brokers the number of brokers that a new topic can have replicas on
     */
    public record Network(
            Function<ApiMessage, CompletableFuture<ApiMessage>> own,
            Supplier<Optional<PeerCalls>> connections,
            IntFunction<Optional<PeerAddress>> addresses,
            BrokerCommands controller,
            IntSupplier brokers) {}

    int id() {
        return views.get().nodeId();
    }

    Leader leader() {
        return Leader.in(views.get());
    }

    Deadline deadline(long ms, Waiting waiting) {
        return Deadline.after(ms, waiting, steadyMs);
    }
}
