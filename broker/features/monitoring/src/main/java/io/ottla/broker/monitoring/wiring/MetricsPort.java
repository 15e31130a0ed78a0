package io.ottla.broker.monitoring.wiring;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.monitoring.health.FirstCatchUp;
import io.ottla.broker.monitoring.health.Readiness;
import io.ottla.broker.monitoring.prometheus.MetricsEndpoint;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.monitoring.scrape.ScrapedValues;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.WebPort;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.status.traffic.TrafficAccounts;
import io.ottla.broker.status.wiring.AccountingPart;
import io.ottla.broker.status.wiring.BrokerLags;
import io.ottla.broker.status.wiring.FindingsPart;
import io.ottla.controller.Controller;
import io.ottla.controller.team.Teams;
import io.ottla.storage.dirs.LogDir;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP port for Prometheus and for health checks. It serves before the other parts start, and until they have
 * stopped: metrics are most useful during a long recovery or a slow stop.
 */
final class MetricsPort implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsPort.class);

    private final Node node;
    private final TelemetryPart telemetry;
    private final Readiness readiness;
    private final MetricsEndpoint endpoint;
    private final ScrapedValues values;
    private final Endpoint address;

    /** Made before clients are let in, so that the metrics lack no request. */
    private Optional<TrafficAccounts.Reader> traffic = Optional.empty();

    private Optional<Broker> broker = Optional.empty();
    private Controller controller;

    MetricsPort(Node node, TelemetryPart telemetry) throws IOException {
        this.node = node;
        this.telemetry = telemetry;
        NodeConfig settings = node.settings();
        Endpoint wanted = MetricsKeys.address(settings).orElseThrow();
        readiness = new Readiness(node.progress()::step);
        endpoint = MetricsEndpoint.open(
                wanted.host(), wanted.port(), node.metrics(), MetricsKeys.guard(settings), readiness::lacking);
        node.parts().add("The metrics endpoint", endpoint::close);
        endpoint.noteRefusalsIn(node.refusals());
        values = new ScrapedValues(MetricsKeys.seriesMax(settings), node.clockMs());
        node.parts().add("The reading of metrics", values::close);
        endpoint.serveAlso(values::samples);
        address = new Endpoint(wanted.host().isEmpty() ? "localhost" : wanted.host(), endpoint.port());
        LOG.info("Metrics are at http://{}{}", address, MetricsEndpoint.PATH);
    }

    @Override
    public void watch(OpenNode opened) {
        broker = opened.broker();
        if (broker.isPresent()) {
            broker.get().partitions().partitions().countTraffic();
            traffic = opened.parts().find(AccountingPart.class).map(AccountingPart::newReader);
        }
    }

    @Override
    public void serve(OpenNode opened, Controller own) {
        controller = own;
        LogDir metadataDir = opened.dirs().metadataDir();
        if (broker.isEmpty() || !node.settings().storage().logDirs().contains(metadataDir.path())) {
            values.add(metadataDir);
        }
        broker.ifPresent(this::addValuesOf);
        broker.flatMap(_ -> opened.parts().find(FindingsPart.class))
                .ifPresent(survey -> values.addFindings(survey::findings));
    }

    private void addValuesOf(Broker serving) {
        values.add(serving.partitions());
        PeerCalls peers = serving.network().ownConnections();
        node.parts().add("The connections for the lags of groups", peers::close);
        values.add(BrokerLags.of(serving, peers), () -> Teams.in(controller.image()));
        traffic.ifPresent(values::add);
        values.add(new OwnQueues(serving::sharePartitions));
        node.hooks().figures().forEach(values::add);
        endpoint.serveFirst(telemetry::page);
    }

    /** The endpoint tells if the node is ready, from now until the node begins to stop. */
    @Override
    public void ready() {
        var catchUp = new FirstCatchUp(
                node.id(),
                () -> controller.image().topics(),
                () -> controller.quorum().isCatchingUp());
        endpoint.awaitReplicas(catchUp::lacking);
        if (broker.isPresent()) {
            Membership member = broker.get().membership();
            readiness.serves(
                    member::isFenced,
                    () -> node.clockMs().getAsLong() - member.heardMs(),
                    node.settings().controller().brokerSessionTimeoutMs());
            readiness.unless(broker.get().faults()::outage);
        } else {
            readiness.votes(() -> controller.quorum().leaderId().isPresent());
        }
        node.parts().add("The readiness", readiness::stops);
    }

    @Override
    public Optional<WebPort> webPort() {
        return Optional.of(new WebPort("ottla.metrics.listener", address, false));
    }
}
