package io.ottla.broker.status.survey;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.io.IOException;

/**
 * Finds out which broker answers at an address. A broker does not tell its id, but refuses a request that names another
 * (KIP-1242), and then closes the connection. Older brokers tell only their cluster.
 */
record Identities(OpenBroker.Dialer dialer, Entry entry) {
    private static final int FIRST_VERSION_WITH_NODE = 5;

    /** False if the answers on this connection are known to come from another broker. */
    boolean mayBe(int id, OpenBroker broker) throws IOException {
        return checksIds(broker) ? accepts(id, broker) : clusterOf(broker).equals(entry.clusterId());
    }

    /** True if the broker at which the survey began is known to be this one. */
    boolean isEntry(int id) {
        try {
            return entry.members().size() == 1 || isAt(entry.address(), id);
        } catch (IOException | MalformedMessage hasStopped) {
            return false;
        }
    }

    /** Names the broker at an address, for the user. */
    String nameAt(PeerAddress address) throws IOException {
        try (OpenBroker broker = dialer.connect(address)) {
            if (!clusterOf(broker).equals(entry.clusterId())) {
                return "a broker of another cluster";
            }
        }
        for (Entry.Member member : entry.members()) {
            if (isAt(address, member.id())) {
                return "broker " + member.id();
            }
        }
        return "another broker";
    }

    private boolean isAt(PeerAddress address, int id) throws IOException {
        try (OpenBroker broker = dialer.connect(address)) {
            return checksIds(broker) && accepts(id, broker);
        }
    }

    private static boolean checksIds(OpenBroker broker) {
        return broker.offered(ApiKey.API_VERSIONS).contains(FIRST_VERSION_WITH_NODE);
    }

    private boolean accepts(int id, OpenBroker broker) throws IOException {
        var request = new ApiVersionsRequest()
                .clientSoftwareName("ottla")
                .clientSoftwareVersion("1")
                .clusterId(entry.clusterId())
                .nodeId(id);
        return broker.ask(BrokerCalls.ANY, request, ApiVersionsResponse.class).errorCode()
                != ErrorCode.REBOOTSTRAP_REQUIRED.code();
    }

    private static String clusterOf(OpenBroker broker) throws IOException {
        return Nodes.registered(broker, false).value().clusterId();
    }
}
