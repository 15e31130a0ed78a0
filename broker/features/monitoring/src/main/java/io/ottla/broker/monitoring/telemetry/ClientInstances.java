package io.ottla.broker.monitoring.telemetry;

import io.ottla.controller.image.ConfigsImage;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.UnpackedSizeException;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import io.ottla.wire.message.PushTelemetryRequest;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The clients that have asked for their terms or have pushed, with their latest values. Owned by one shard. */
final class ClientInstances {
    /** Beyond this number, the client that has been silent longest is forgotten. Kafka has the same limit. */
    static final int INSTANCES_MAX = 16_384;

    /** A client without its series, and with labels of the greatest length. */
    private static final int INSTANCE_BYTES = 1_000;

    private static final int SILENT_INTERVALS_MAX = 3;

    /** Keeps the counters of a client with a short interval through a pause of its process. */
    private static final long KEPT_MIN_MS = 10_000;

    /** Lets a scrape see the last values of a client that has closed. */
    private static final long KEPT_AFTER_CLOSE_MAX_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClientInstances.class);

    private final Supplier<ConfigsImage> configs;
    private final int payloadBytesMax;
    private final TelemetryMetrics metrics;
    private final CacheShare room;
    private final SeriesPool pool;

    /** In the order of their latest requests. */
    private final LinkedHashMap<Uuid, Instance> byId = new LinkedHashMap<>();

    private Subscriptions subscriptions = new Subscriptions(ConfigsImage.EMPTY);

    private static final class Instance {
        private final int subscriptionId;
        private final String sender;
        private long connectionId;
        private Pace pace;
        private ClientSeries shown = ClientSeries.NONE;
        private long expiresAtMs;

        Instance(int subscriptionId, String sender) {
            this.subscriptionId = subscriptionId;
            this.sender = sender;
        }

        long heapBytes() {
            return INSTANCE_BYTES + HeapBytes.of(sender);
        }
    }

    ClientInstances(Supplier<ConfigsImage> configs, int payloadBytesMax, TelemetryMetrics metrics, StateBudget budget) {
        this.room =
                new CacheShare(budget, StateKind.METRICS, 1, 10, "Some clients that push metrics are forgotten early");
        this.pool = new SeriesPool(
                new CacheShare(budget, StateKind.METRICS, 1, 15, "Some series that clients push are left out"));
        this.configs = configs;
        this.payloadBytesMax = payloadBytesMax;
        this.metrics = metrics;
    }

    GetTelemetrySubscriptionsResponse get(ClientIdentity client, long steadyMs) {
        Terms terms = termsOf(client);
        ErrorCode error =
                instanceOf(client, terms, steadyMs).pace.get(client.request().receivedAtMs());
        publishCounts();
        return error == ErrorCode.NONE
                ? terms.response(client.instanceId(), payloadBytesMax)
                : new GetTelemetrySubscriptionsResponse().errorCode(error.code());
    }

    ErrorCode push(ClientIdentity client, PushTelemetryRequest request, long steadyMs) {
        Terms terms = termsOf(client);
        Instance instance = instanceOf(client, terms, steadyMs);
        ErrorCode error = instance.pace.push(client.request().receivedAtMs(), request.terminating());
        if (error == ErrorCode.NONE) {
            error = accept(instance, client, terms, request);
        }
        if (error == ErrorCode.NONE) {
            instance.expiresAtMs = steadyMs + keptMs(terms);
        }
        if (request.terminating()) {
            instance.expiresAtMs = Math.min(instance.expiresAtMs, steadyMs + KEPT_AFTER_CLOSE_MAX_MS);
        }
        instance.pace.answered(error);
        publishCounts();
        return error;
    }

    /** Forgets the clients that are gone. */
    void expire(long steadyMs) {
        for (Iterator<Instance> all = byId.values().iterator(); all.hasNext(); ) {
            Instance instance = all.next();
            if (steadyMs >= instance.expiresAtMs) {
                release(instance);
                all.remove();
            }
        }
        publishCounts();
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    ClientsPage page() {
        return new ClientsPage(
                byId.values().stream().map(instance -> instance.shown).toList());
    }

    private Terms termsOf(ClientIdentity client) {
        subscriptions = subscriptions.at(configs.get());
        return subscriptions.termsOf(client);
    }

    /** Finds or adds a client. With new terms or another sender, it begins afresh. With a new connection, it keeps its values. */
    private Instance instanceOf(ClientIdentity client, Terms terms, long steadyMs) {
        int subscriptionId = terms.subscriptionId(client.instanceId());
        String sender = client.sender();
        Instance instance = byId.get(client.instanceId());
        if (instance == null) {
            instance = new Instance(subscriptionId, sender);
            forgetSilentFor(instance);
            room.add(instance.heapBytes());
        } else if (instance.subscriptionId != subscriptionId || !instance.sender.equals(sender)) {
            release(instance);
            instance = new Instance(subscriptionId, sender);
            room.add(instance.heapBytes());
        }
        long connectionId = client.request().connection().id();
        if (instance.pace == null || instance.connectionId != connectionId) {
            instance.pace = new Pace(terms.intervalMs());
            instance.connectionId = connectionId;
        }
        // Only a push that is accepted keeps values on the page.
        if (instance.shown.isEmpty()) {
            instance.expiresAtMs = steadyMs + keptMs(terms);
        }
        byId.putLast(client.instanceId(), instance);
        return instance;
    }

    /** Makes room for a new client. */
    private void forgetSilentFor(Instance newcomer) {
        while (!byId.isEmpty() && (byId.size() >= INSTANCES_MAX || !room.admits(newcomer.heapBytes()))) {
            release(byId.pollFirstEntry().getValue());
        }
    }

    /** Checks a push, in Kafka's order, and keeps its values. */
    private ErrorCode accept(Instance instance, ClientIdentity client, Terms terms, PushTelemetryRequest request) {
        if (request.subscriptionId() != instance.subscriptionId) {
            return ErrorCode.UNKNOWN_SUBSCRIPTION_ID;
        }
        Optional<Compression> compression =
                Compression.forId(request.compressionType()).filter(Compression::isAvailable);
        if (compression.isEmpty()) {
            return ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
        }
        if (request.metrics().remaining() > payloadBytesMax) {
            return ErrorCode.TELEMETRY_TOO_LARGE;
        }
        try {
            // A client that no subscription selects gets no place on the page.
            if (!terms.prefixes().isEmpty()) {
                show(instance, client, Payloads.read(request.metrics(), compression.get(), payloadBytesMax));
            }
            return ErrorCode.NONE;
        } catch (UnpackedSizeException e) {
            // After INVALID_RECORD, a Java client pushes nothing until it is restarted.
            return ErrorCode.TELEMETRY_TOO_LARGE;
        } catch (IOException e) {
            LOG.debug("The metrics from {} cannot be read", client.request().connection(), e);
            return ErrorCode.INVALID_RECORD;
        }
    }

    private void show(Instance instance, ClientIdentity client, Payload payload) {
        Map<Series, Double> wanted = instance.shown.after(payload.points());
        wanted.put(Series.info(client, payload.resource()), 1.0);
        SortedMap<Series, Double> granted = pool.exchange(instance.sender, instance.shown.series(), wanted);
        instance.shown = ClientSeries.of(Series.labelsOf(client), granted);
        metrics.dropped(payload.pointsLeftOut() + wanted.size() - granted.size());
    }

    private void release(Instance instance) {
        room.add(-instance.heapBytes());
        for (Series series : instance.shown.series()) {
            pool.release(instance.sender, series);
        }
    }

    private void publishCounts() {
        metrics.counted(byId.size(), pool.uses());
    }

    private static long keptMs(Terms terms) {
        return Math.max(KEPT_MIN_MS, (long) SILENT_INTERVALS_MAX * terms.intervalMs());
    }
}
