package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;

/** Tells which APIs a source has. A managed service such as Azure Event Hubs lacks some APIs that each Kafka has. */
final class SourceApis {
    private SourceApis() {}

    static boolean lacks(BrokerCalls brokers, ApiKey api) throws IOException {
        return Nodes.versions(brokers).apiKeys().stream().noneMatch(offered -> offered.apiKey() == api.id());
    }

    /** Throws the failure of a request again, unless the cause is that the source lacks the API. */
    static void rethrowUnlessLacking(BrokerCalls brokers, ApiKey api, IOException failure) throws IOException {
        boolean isLacking = false;
        try {
            isLacking = lacks(brokers, api);
        } catch (IOException unreachable) {
            // The first failure names the cause.
        }
        if (!isLacking) {
            throw failure;
        }
    }
}
