package io.ottla.broker.status.wiring;

import io.ottla.broker.api.discovery.ActivityQuestion;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.status.activity.OwnActivity;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The reports of this broker for the histories of consoles. Nothing is made until a console of the cluster asks. */
public final class ActivityPart implements BrokerPart {
    private final Node node;
    private final Optional<AccountingPart> accounting;
    private Lazy<PeerCalls> connections;
    private Lazy<Reporter> reporter;

    /** Stands for {@link OwnActivity}. A lambda that returned that class would load it at each start. */
    private interface Reporter {
        CompletableFuture<List<RawTaggedField>> report();
    }

    ActivityPart(Node node, Optional<AccountingPart> accounting) {
        this.node = node;
        this.accounting = accounting;
    }

    @Override
    public void open(Broker broker) {
        connections = new Lazy<>(broker.network()::ownConnections);
        reporter = new Lazy<>(() -> newReporter(broker));
        node.parts()
                .add(
                        "The connections for the history",
                        () -> connections.ifMade().ifPresent(PeerCalls::close));
        node.hooks().answer(new ActivityQuestion(this::report));
        node.hooks().answer(new DeliveriesQuestion(broker));
    }

    private Reporter newReporter(Broker broker) {
        GroupLags lags = BrokerLags.of(broker, connections.get());
        var traffic = accounting.map(AccountingPart::newReader);
        return new OwnActivity(broker.partitions(), lags, traffic, node.machine()::steadyMs)::report;
    }

    /** Returns this broker's report, as tagged fields of DescribeCluster. */
    public CompletableFuture<List<RawTaggedField>> report() {
        return reporter.get().report();
    }
}
