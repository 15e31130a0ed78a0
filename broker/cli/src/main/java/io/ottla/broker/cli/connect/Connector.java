package io.ottla.broker.cli.connect;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.net.tls.ClientTls;
import io.ottla.broker.net.tls.HandshakeFailure;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.NoBrokerException;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Asks brokers, with a new connection for each question. */
public final class Connector {
    private static final int ANSWER_TIMEOUT_MS = 30_000;

    private final ClientSecurity security;
    private final int answerTimeoutMs;

    public Connector(ClientSecurity security) {
        this(security, ANSWER_TIMEOUT_MS);
    }

    /** @param answerTimeoutMs the longest wait for an answer of a broker */
    public Connector(ClientSecurity security, int answerTimeoutMs) {
        this.security = security;
        this.answerTimeoutMs = answerTimeoutMs;
    }

    /** One or more requests to the same broker. */
    public interface Question<R> {
        R ask(BrokerConnection broker) throws IOException;
    }

    /**
     * Returns the answer of the first broker that gives one.
     *
     * @throws IOException when none does; the message is for the user
     */
    public <R> R askAny(List<PeerAddress> addresses, Question<R> question) throws IOException {
        return firstOf(addresses, address -> {
            try (BrokerConnection broker = connect(address)) {
                return question.ask(broker);
            }
        });
    }

    /** A use of one address. */
    interface Attempt<R> {
        R at(PeerAddress address) throws IOException;
    }

    /** Like {@link #askAny}, for a caller that makes its own connections. */
    <R> R firstOf(List<PeerAddress> addresses, Attempt<R> attempt) throws IOException {
        Map<PeerAddress, Exception> failures = new HashMap<>();
        for (PeerAddress address : addresses) {
            try {
                return attempt.at(address);
            } catch (IOException | MalformedMessage e) {
                failures.put(address, e);
            }
        }
        throw noAnswer(addresses, failures::get);
    }

    /** Tells the user why each address has failed, and what to check. */
    IOException noAnswer(List<PeerAddress> addresses, Function<PeerAddress, Exception> failureAt) {
        String problems = addresses.stream()
                .map(address -> address + ": " + describe(failureAt.apply(address)))
                .collect(Collectors.joining("; "));
        return new IOException("cannot ask " + problems + ". "
                + adviceOn(addresses.stream().map(failureAt).toList()));
    }

    private String adviceOn(List<Exception> failures) {
        List<Exception> ofPorts =
                failures.stream().filter(one -> !isOfAddress(one)).toList();
        if (ofPorts.isEmpty()) {
            return failures.size() == 1
                    ? "Check the address, and that the broker runs. In a cluster, name another by --bootstrap-server"
                            + Profiles.adviceIfUnused()
                    : "Check the address, and that the broker runs";
        }
        if (ofPorts.stream().allMatch(MissingApiException.class::isInstance)) {
            return "The command needs a broker of Ottla, or at least of Kafka 3.0 without ZooKeeper";
        }
        return ofPorts.stream().allMatch(SocketTimeoutException.class::isInstance)
                ? "A broker that starts is silent until a controller is active, so start all controllers. If they run,"
                        + " check the broker's log, the address and the firewall"
                : adviceOnSecurity();
    }

    private static String describe(Exception failure) {
        return switch (failure) {
            case UnknownHostException unknown -> "the host is unknown";
            case SSLHandshakeException handshake -> HandshakeFailure.describe(handshake);
            default -> failure.getMessage();
        };
    }

    private static boolean isOfAddress(Exception failure) {
        return failure instanceof UnknownHostException
                || failure instanceof ConnectException
                || failure instanceof NoRouteToHostException
                || failure instanceof NoBrokerException
                || failure instanceof OtherClusterException;
    }

    private String adviceOnSecurity() {
        return "The command used " + (security.tls().isPresent() ? "TLS" : "no TLS") + " and "
                + security.login().map(login -> login.mechanism().saslName()).orElse("no login")
                + "; check the address, and the settings in --command-config";
    }

    /** Makes connections that share one TLS context. For use by any thread. */
    interface Route {
        BrokerConnection connect(PeerAddress address, int answerTimeoutMs) throws IOException;
    }

    /** Reads the TLS stores as they are now. That precedes a connection, since brokers limit the time for a handshake. */
    Route route() throws IOException {
        if (security.tls().isEmpty()) {
            return (address, timeoutMs) -> connect(address, socket -> socket, timeoutMs);
        }
        TlsSettings tls = security.tls().get();
        ClientTls sockets = new ClientTls(tls);
        return (address, timeoutMs) -> connect(address, socket -> encrypt(socket, address, sockets, tls), timeoutMs);
    }

    BrokerConnection connect(PeerAddress address) throws IOException {
        return route().connect(address, answerTimeoutMs);
    }

    private BrokerConnection connect(PeerAddress address, BrokerConnection.Encryption encryption, int timeoutMs)
            throws IOException {
        Optional<ClientLogin> login = security.login().map(own -> own.at(address.host()));
        try {
            if (login.isPresent()) {
                login.get().prepare();
            }
        } catch (LoginException e) {
            throw new IOException(e.getMessage(), e);
        }
        return BrokerConnection.to(new InetSocketAddress(address.host(), address.port()), encryption, login, timeoutMs);
    }

    private static Socket encrypt(Socket plain, PeerAddress address, ClientTls sockets, TlsSettings tls)
            throws IOException {
        SSLSocket socket = sockets.encrypt(plain, address.host(), address.port());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(tls.endpointIdentification());
        socket.setSSLParameters(parameters);
        return socket;
    }
}
