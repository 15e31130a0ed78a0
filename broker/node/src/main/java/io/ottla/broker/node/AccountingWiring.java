package io.ottla.broker.node;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.metrics.scrape.ScrapedValues;
import io.ottla.broker.node.machine.Server;
import io.ottla.broker.status.traffic.TrafficAccounts;
import io.ottla.broker.status.traffic.TrafficQuestion;
import java.util.Optional;

/** The accounting of traffic by user and client id. Made only if the settings turn it on. */
final class AccountingWiring {
    private final TrafficAccounts accounts;

    /** Made before clients are let in, so that the metrics lack no request. */
    private final Optional<TrafficAccounts.Reader> ofMetrics;

    AccountingWiring(Node node, Server server) {
        accounts = TrafficAccounts.start(server.countTraffic(), node.machine()::steadyMs);
        node.parts().add("The accounting of traffic", accounts::close);
        ofMetrics = node.settings().metricsListener().map(listener -> accounts.newReader());
    }

    OwnQuestion question() {
        return TrafficQuestion.of(accounts);
    }

    void addTo(ScrapedValues values) {
        values.add(ofMetrics.orElseThrow());
    }

    TrafficAccounts.Reader newReader() {
        return accounts.newReader();
    }
}
