package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.monitoring.prometheus.PageSection;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import io.ottla.wire.message.PushTelemetryRequest;
import io.ottla.wire.message.PushTelemetryResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes the requests for client metrics, and the scrapes, to the shard that owns the {@link ClientInstances}. That
 * shard has no partitions, so unpacking and decoding delay no records. Any thread may call this class.
 */
public final class ClientTelemetry implements AutoCloseable {
    private static final long SWEEP_INTERVAL_MS = 5_000;

    /** After this time, a scrape goes on with the broker's own metrics. */
    private static final long SCRAPE_PATIENCE_MS = 3_000;

    private final Lazy<Shards> owner;
    private final Supplier<ConfigsImage> configs;
    private final int payloadBytesMax;

    // Owned by the shard.
    private final ClientInstances instances;
    private boolean isSweepPlanned;

    /** @param startOwner starts one shard; called when there is first something to keep */
    public ClientTelemetry(
            Supplier<Shards> startOwner,
            Supplier<ConfigsImage> configs,
            int payloadBytesMax,
            Metrics metrics,
            StateBudget budget) {
        this.owner = new Lazy<>(startOwner);
        this.configs = configs;
        this.payloadBytesMax = payloadBytesMax;
        this.instances = new ClientInstances(configs, payloadBytesMax, new TelemetryMetrics(metrics), budget);
    }

    /** Tells a client what to push. While the cluster has no subscription, nothing is kept about the client. */
    public void get(ClientIdentity client, Responder<GetTelemetrySubscriptionsResponse> responder) {
        if (configs.get().hasAny(ConfigResource.Type.CLIENT_METRICS)) {
            answer(responder, turn -> instances.get(client, turn.steadyMs()));
        } else {
            responder.send(Terms.NOTHING.response(client.instanceId(), payloadBytesMax));
        }
    }

    public void push(ClientIdentity client, PushTelemetryRequest request, Responder<PushTelemetryResponse> responder) {
        answer(responder, turn -> {
            ErrorCode error = instances.push(client, request, turn.steadyMs());
            return new PushTelemetryResponse().errorCode(error.code());
        });
    }

    /** The latest values of all clients. Waits for the shard. */
    public PageSection page() {
        if (owner.ifMade().isEmpty()) {
            return PageSection.EMPTY;
        }
        CompletableFuture<PageSection> page = new CompletableFuture<>();
        shard().sendEvenIfFull(turn -> page.complete(instances.page()));
        return page.completeOnTimeout(PageSection.EMPTY, SCRAPE_PATIENCE_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private <R> void answer(Responder<R> responder, Function<ShardTurn, R> work) {
        shard().send(new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                responder.send(work.apply(turn));
                planSweep(turn);
            }

            @Override
            public void failed(Throwable cause) {
                responder.fail(cause);
            }
        });
    }

    private void planSweep(ShardTurn turn) {
        if (isSweepPlanned || instances.isEmpty()) {
            return;
        }
        isSweepPlanned = true;
        turn.timers().at(turn.nowMs() + SWEEP_INTERVAL_MS, nowMs -> {
            isSweepPlanned = false;
            instances.expire(turn.steadyMs());
            planSweep(turn);
        });
    }

    private Shard shard() {
        return owner.get().all().getFirst();
    }

    @Override
    public void close() {
        owner.ifMade().ifPresent(Shards::close);
    }
}
