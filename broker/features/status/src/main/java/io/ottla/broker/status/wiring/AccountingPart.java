package io.ottla.broker.status.wiring;

import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.status.traffic.TrafficAccounts;
import io.ottla.broker.status.traffic.TrafficQuestion;

/** The accounting of traffic by user and client id. Made only if the settings turn it on. */
public final class AccountingPart implements BrokerPart {
    private final Node node;
    private TrafficAccounts accounts;

    AccountingPart(Node node) {
        this.node = node;
    }

    @Override
    public void open(Broker broker) {
        accounts = TrafficAccounts.start(broker.network().server().countTraffic(), node.machine()::steadyMs);
        node.parts().add("The accounting of traffic", accounts::close);
        node.hooks().answer(TrafficQuestion.of(accounts));
    }

    /** Returns a reader of the traffic from now on. Available after {@link #open}. */
    public TrafficAccounts.Reader newReader() {
        return accounts.newReader();
    }
}
