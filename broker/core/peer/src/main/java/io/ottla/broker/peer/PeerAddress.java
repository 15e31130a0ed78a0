package io.ottla.broker.peer;

/**
 * A node, and the address at which to look for it. Another node may have that address by now. So each connection looks
 * up the host name again, and begins by telling the other side which node it expects. Immutable.
 *
 * @param clusterId null if any node will do
 * @param nodeId -1 if any node will do
 */
public record PeerAddress(String clusterId, int nodeId, String host, int port) {
    /** An address whose node is unknown, such as that of a bootstrap server. */
    public PeerAddress(String host, int port) {
        this(null, -1, host, port);
    }

    /** The same address, as that of a certain node. */
    public PeerAddress ofNode(String cluster, int id) {
        return new PeerAddress(cluster, id, host, port);
    }

    public boolean isOfAnyNode() {
        return clusterId == null;
    }

    /** Tells if host and port are the same, whichever nodes are expected there. */
    public boolean isAt(PeerAddress other) {
        return host.equals(other.host) && port == other.port;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
