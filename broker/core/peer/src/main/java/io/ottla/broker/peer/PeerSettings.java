package io.ottla.broker.peer;

import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.security.sasl.ClientLogin;
import java.util.Optional;

/**
 * The limits and times of connections to other nodes.
 *
 * @param clientId the name of this node in its requests
 * @param tls the encryption of the connections; empty if there is none
 * @param login this node's login at other nodes; empty if they need none
 * @param probe counts the traffic; empty if nobody reads the counts
 * @param isOtherCluster true if the nodes may be any software that speaks Kafka's protocol
 * @param buffers the memory for large responses; empty if each response gets new memory
 */
public record PeerSettings(
        String clientId,
        Limits limits,
        Times times,
        Optional<TlsEndpoint> tls,
        Optional<ClientLogin> login,
        Optional<PeerProbe> probe,
        boolean isOtherCluster,
        Optional<ResponseBuffers> buffers) {

    /** Settings without a probe. */
    public PeerSettings(
            String clientId, Limits limits, Times times, Optional<TlsEndpoint> tls, Optional<ClientLogin> login) {
        this(clientId, limits, times, tls, login, Optional.empty(), false, Optional.empty());
    }

    /** Settings for nodes with neither TLS nor logins. */
    public PeerSettings(String clientId, Limits limits, Times times) {
        this(clientId, limits, times, Optional.empty(), Optional.empty());
    }

    /**
     * The limits for the calls to one node. A request may be larger than {@code requestBytes} if it is the only
     * unanswered one.
     *
     * @param calls the number of requests that are not answered yet
     * @param requestBytes the total size of these requests
     * @param responseBytes the size of a response
     */
    public record Limits(int calls, int requestBytes, int responseBytes) {
        public static final Limits DEFAULTS = new Limits(1_000, 64 << 20, 100 << 20);
    }

    /**
     * The time limits.
     *
     * @param connectMs the limit for connecting, including the look-up of the name
     * @param greetingMs the limit for the ApiVersions request. The login may take the same time again
     * @param firstPauseMs the pause after a failure, before the next attempt to connect. Each further failure doubles
     *     it
     * @param longestPauseMs where the pause stops growing
     */
    public record Times(int connectMs, int greetingMs, int firstPauseMs, int longestPauseMs) {
        public static final Times DEFAULTS = new Times(10_000, 5_000, 50, 1_000);
    }

    public static PeerSettings defaults(String clientId) {
        return new PeerSettings(clientId, Limits.DEFAULTS, Times.DEFAULTS);
    }

    /** The same settings with another limit for the size of a response. */
    public PeerSettings withResponseBytes(int bytesMax) {
        return new PeerSettings(
                clientId,
                new Limits(limits.calls(), limits.requestBytes(), bytesMax),
                times,
                tls,
                login,
                probe,
                isOtherCluster,
                buffers);
    }

    /** The same settings for connections with this encryption. */
    public PeerSettings over(Optional<TlsEndpoint> encryption) {
        return new PeerSettings(clientId, limits, times, encryption, login, probe, isOtherCluster, buffers);
    }

    /** The same settings with another client id. */
    public PeerSettings named(String id) {
        return new PeerSettings(id, limits, times, tls, login, probe, isOtherCluster, buffers);
    }

    /** The same settings with a login. */
    public PeerSettings withLogin(Optional<ClientLogin> used) {
        return new PeerSettings(clientId, limits, times, tls, used, probe, isOtherCluster, buffers);
    }

    /** The same settings with a probe. */
    public PeerSettings countedBy(Optional<PeerProbe> counter) {
        return new PeerSettings(clientId, limits, times, tls, login, counter, isOtherCluster, buffers);
    }

    /** The same settings for the brokers of another cluster. */
    public PeerSettings toOtherCluster() {
        return new PeerSettings(clientId, limits, times, tls, login, probe, true, buffers);
    }

    /** The same settings for connections whose large responses are freed. */
    public PeerSettings reusing(ResponseBuffers kept) {
        return new PeerSettings(clientId, limits, times, tls, login, probe, isOtherCluster, Optional.of(kept));
    }
}
