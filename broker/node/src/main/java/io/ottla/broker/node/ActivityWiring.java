package io.ottla.broker.node;

import io.ottla.broker.meter.RequestErrors;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.status.activity.OwnActivity;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The reports of this broker for the histories of consoles. Nothing is made until a console of the cluster asks. */
final class ActivityWiring implements Supplier<CompletableFuture<List<RawTaggedField>>> {
    private final Lazy<PeerCalls> connections;

    /** A lambda that returned {@link OwnActivity} itself would load that class at each start. */
    private final Lazy<Supplier<CompletableFuture<List<RawTaggedField>>>> reports;

    ActivityWiring(Node node, BrokerRole broker) {
        NetworkWiring network = broker.network();
        // Under this name, its errors are not shown as those of clients.
        connections = new Lazy<>(() -> network.connections(network.toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID)));
        reports = new Lazy<>(() -> begin(node, broker));
        node.parts().add("The connections for the history", this::close);
    }

    private Supplier<CompletableFuture<List<RawTaggedField>>> begin(Node node, BrokerRole broker) {
        var lags = broker.groupLags(connections.get());
        var traffic = broker.network().accounting().map(AccountingWiring::newReader);
        return new OwnActivity(broker.partitions(), lags, traffic, node.machine()::steadyMs)::report;
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> get() {
        return reports.get().get();
    }

    private void close() {
        connections.ifMade().ifPresent(PeerCalls::close);
    }
}
