package io.ottla.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The addresses of a cluster's nodes, which lead the partitions of a topic in turn. */
public record Endpoints(List<InetSocketAddress> nodes, Optional<SSLContext> tls) {
    Link connect(int node) throws IOException {
        return tls.isPresent() ? new TlsLink(nodes.get(node), tls.get()) : new PlainLink(nodes.get(node));
    }

    int[] ledBy(int node, BrokerClient.Topic topic) {
        return Connections.partitionsOf(node, nodes.size(), topic.partitions());
    }
}
