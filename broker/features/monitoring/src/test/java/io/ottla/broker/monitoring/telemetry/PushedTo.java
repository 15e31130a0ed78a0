package io.ottla.broker.monitoring.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.monitoring.prometheus.PageSection;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import io.ottla.wire.message.PushTelemetryRequest;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.telemetry.internals.SinglePointMetric;

/** The table of clients in virtual time. The subscription "all" asks each client for everything. */
final class PushedTo {
    static final int INTERVAL_MS = 30_000;
    static final int BYTES_MAX = 1 << 20;

    private final DecidingController controller = new DecidingController(SingleNode.configs());
    private final MetricsRegistry metrics = new MetricsRegistry();
    final ClientInstances instances;
    private long nowMs = 1_000_000;
    private int clients;

    /** A client that has got its terms. */
    final class Client {
        private final Uuid id = new Uuid(1, ++clients);
        private final String clientId;
        private final Principal user;
        private ConnectionInfo connection = Calls.CONNECTION;
        final GetTelemetrySubscriptionsResponse terms;

        private Client(String clientId, String user) {
            this.user = new Principal("User", user, false);
            this.clientId = clientId;
            terms = get();
        }

        GetTelemetrySubscriptionsResponse get() {
            return instances.get(identity(), nowMs);
        }

        void reconnect() {
            connection = new ConnectionInfo(connection.id() + 1, "PLAINTEXT", connection.local(), connection.remote());
        }

        PushTelemetryRequest request(SinglePointMetric... points) {
            return new PushTelemetryRequest()
                    .subscriptionId(terms.subscriptionId())
                    .metrics(ByteBuffer.wrap(Otlp.of(points).toByteArray()));
        }

        ErrorCode send(PushTelemetryRequest request) {
            return instances.push(identity(), request, nowMs);
        }

        void push(SinglePointMetric... points) {
            assertThat(send(request(points))).isEqualTo(ErrorCode.NONE);
        }

        ClientIdentity identity() {
            var context = new RequestContext(connection, user, (short) 0, 1, clientId, 1, nowMs, Access.UNLIMITED);
            return new ClientIdentity(id, "java", "4.4", context);
        }
    }

    PushedTo() {
        this(StateBudget.unlimited());
    }

    PushedTo(StateBudget budget) {
        instances = new ClientInstances(this::configs, BYTES_MAX, new TelemetryMetrics(metrics), budget);
        subscribe("all", "*", INTERVAL_MS, "");
    }

    ConfigsImage configs() {
        return controller.image().configs();
    }

    void subscribe(String name, String prefixes, int intervalMs, String match) {
        ConfigResource subscription = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name);
        controller.set(subscription, "metrics", prefixes);
        controller.set(subscription, "interval.ms", Integer.toString(intervalMs));
        controller.set(subscription, "match", match);
    }

    Client client(String clientId) {
        return client(clientId, Principal.ANONYMOUS.name());
    }

    Client client(String clientId, String user) {
        return new Client(clientId, user);
    }

    void advance(long ms) {
        nowMs += ms;
        instances.expire(nowMs);
    }

    long dropped() {
        return metrics.counter(MetricName.of("client_metrics_dropped_total")).sum();
    }

    List<Sample> samples() {
        return metrics.snapshot();
    }

    /** The lines of the page, without the ids of instances. */
    List<String> lines(PageSection.Format format) {
        StringWriter page = new StringWriter();
        try {
            instances.page().writeTo(page, format);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.toString()
                .replaceAll(",client_instance_id=\"[\\w-]{22}\"", "")
                .lines()
                .toList();
    }

    /** The lines with the values that clients have pushed. */
    List<String> values() {
        return lines(PageSection.Format.PROMETHEUS).stream()
                .filter(line -> !line.startsWith("#") && !line.startsWith("ottla_client_info"))
                .toList();
    }
}
