package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.process.ClusterFormat;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** The processes of Ottla or of Kafka in one {@link Layout}, and the connections to them. For use by one thread. */
final class Cluster implements AutoCloseable {
    /** After these requests, a connection may be in another state, or about to be closed. */
    private static final Set<ApiKeys> CHANGE_CONNECTION =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(60);

    private final TargetKind kind;
    private final Layout layout;
    private final List<Layout.Node> nodes;
    private final List<Target> processes = new ArrayList<>();
    private final Map<Sender, Deque<RawConnection>> idle = new EnumMap<>(Sender.class);
    private final RequestFrames withoutSymbols = new RequestFrames(new Symbols(0, Map.of()));

    Cluster(TargetKind kind, Layout layout, Path folder) {
        this.kind = kind;
        this.layout = layout;
        nodes = layout.nodesIn(folder);
        nodes.forEach(node -> processes.add(kind.create(node.settings())));
    }

    void start() {
        ClusterFormat format = ClusterFormat.ofStaticVoters();
        for (Target process : processes) {
            format.applyTo(process);
            process.launch();
        }
        processes.forEach(Target::awaitReady);
    }

    Layout layout() {
        return layout;
    }

    /** The log directory of broker 2. */
    Path logDirectory() {
        return processes.get(indexOf(Sender.ADMIN)).dataFolder();
    }

    Exchange send(Step step, RequestFrames frames) {
        try {
            Deque<RawConnection> connections = idle.computeIfAbsent(step.sender(), sender -> new ArrayDeque<>());
            RawConnection connection = connections.isEmpty() ? connect(step.sender()) : connections.pop();
            return new Exchange(
                    step,
                    frames.of(step),
                    connection,
                    CHANGE_CONNECTION.contains(step.api()) ? Cluster::close : connections::push);
        } catch (IOException e) {
            throw new UncheckedIOException(this + " did not take " + step, e);
        }
    }

    /** Sends a request of the test's own, which has no symbols and is not compared. */
    JsonNode call(Step step) {
        JsonNode response = send(step, withoutSymbols).await(RESPONSE_WITHIN);
        if (response.equals(Exchange.PENDING) || response.equals(Exchange.CLOSED)) {
            throw new AssertionError(this + " gave " + response + " for " + step);
        }
        return response;
    }

    /** Opens a connection to the listener with logins, without logging in. */
    RawConnection connectToLogins() throws IOException {
        int index = indexOf(Sender.USER);
        return new RawConnection(processes.get(index), nodes.get(index).loginPort());
    }

    private RawConnection connect(Sender sender) throws IOException {
        Target node = processes.get(indexOf(sender));
        if (sender != Sender.USER) {
            boolean isSecondPort = sender == Sender.CONTROLLER && layout == Layout.COMBINED;
            return new RawConnection(
                    node,
                    isSecondPort
                            ? node.settings().controllerPort()
                            : node.settings().port());
        }
        RawConnection connection = connectToLogins();
        for (Step step : List.of(
                Step.of("{SaslHandshake: {mechanism: 'PLAIN'}}"),
                Step.of("{SaslAuthenticate: {authBytes: %s}}", "\0" + Layout.USER + "\0" + Layout.PASSWORD))) {
            JsonNode response =
                    new Exchange(step, withoutSymbols.of(step), connection, same -> {}).await(RESPONSE_WITHIN);
            if (response.path("error_code").asInt(-1) != 0) {
                throw new AssertionError(this + " refused the login: " + response);
            }
        }
        return connection;
    }

    private int indexOf(Sender sender) {
        return switch (sender) {
            case CONTROLLER -> 0;
            case ADMIN, USER -> nodes.size() - layout.brokerIds.size();
            case OTHER_BROKER -> nodes.size() - 1;
        };
    }

    /** Closes the idle connections, and so ends what the brokers keep for them, such as share sessions. */
    void disconnect() {
        idle.values().forEach(connections -> connections.forEach(Cluster::close));
        idle.clear();
    }

    private static void close(RawConnection connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(Target::close);
        disconnect();
    }

    @Override
    public String toString() {
        return kind == TargetKind.OTTLA ? "Ottla" : "Kafka";
    }
}
