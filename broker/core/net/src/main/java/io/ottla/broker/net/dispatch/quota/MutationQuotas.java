package io.ottla.broker.net.dispatch.quota;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.Mutation;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Enforces {@code controller_mutation_rate} (KIP-599). All listeners of a node share one instance, so that forwarded
 * requests and direct ones use the same credit. Its state is owned by the controller's thread.
 */
public final class MutationQuotas {
    private static final int CREDIT_BYTES = 56;
    private static final double MS_PER_SECOND = 1_000;

    private final long windowMs;
    private final CacheShare room;
    private final Map<Holder, Credit> credits = new HashMap<>();
    private ClientQuotasImage image = ClientQuotasImage.EMPTY;
    private Limits limits = Limits.of(image, ClientQuotaKey.CONTROLLER_MUTATION_RATE);
    private long sweptMs;

    /** Null unless the node has MBeans. */
    private volatile QuotaProbe probe;

    /** @param fullAtMs from this time on, the bucket is like a new one */
    private record Credit(TokenBucket bucket, long fullAtMs) {}

    public MutationQuotas(BrokerConfigs configs, StateBudget budget) {
        this.room = new CacheShare(
                budget, StateKind.SESSIONS, 1, 2, "The controller_mutation_rate of some client ids is not enforced");
        this.windowMs = (Integer) configs.get("controller.quota.window.num")
                * TimeUnit.SECONDS.toMillis((Integer) configs.get("controller.quota.window.size.seconds"));
    }

    /** Reports each use, also by clients without a limit while any limit exists. Called on any thread. */
    public void reportTo(QuotaProbe given) {
        probe = given;
    }

    /**
     * Makes the meter for a request. Called on any thread.
     *
     * @param firstVersionWithError requests of earlier versions are carried out even over the quota
     */
    public Meter of(RequestContext client, int firstVersionWithError) {
        return new Meter(client, client.apiVersion() >= firstVersionWithError);
    }

    private Optional<Limit> limitOf(RequestContext client, ClientQuotasImage quotas) {
        if (!quotas.equals(image)) {
            image = quotas;
            limits = Limits.of(quotas, ClientQuotaKey.CONTROLLER_MUTATION_RATE);
        }
        String user = client.principal().name();
        return probe == null || limits.isEmpty()
                ? limits.of(user, client.clientId())
                : Optional.of(limits.measured(user, client.clientId()));
    }

    private void report(Limit limit, int partitions, int throttleTimeMs, double tokens) {
        QuotaProbe listening = probe;
        if (listening != null) {
            QuotaProbe.Subject subject = limit.holder().subjectOf(ClientQuotaKey.CONTROLLER_MUTATION_RATE);
            listening.used(subject, partitions, throttleTimeMs);
            listening.left(subject, tokens, limit.perSecond(), limit.perSecond() * windowMs / MS_PER_SECOND);
        }
    }

    private TokenBucket bucketOf(Limit limit, long nowMs) {
        if (Math.abs(nowMs - sweptMs) >= windowMs) {
            sweptMs = nowMs;
            credits.entrySet().removeIf(entry -> {
                boolean isFull = entry.getValue().fullAtMs() <= nowMs;
                room.add(isFull ? -bytesOf(entry.getKey()) : 0);
                return isFull;
            });
        }
        Credit credit = credits.get(limit.holder());
        return (credit == null ? TokenBucket.FULL : credit.bucket()).refilled(limit.perSecond(), windowMs, nowMs);
    }

    private void keep(Holder holder, Credit credit) {
        if (credits.replace(holder, credit) == null && holder.hasRoomIn(room, bytesOf(holder))) {
            credits.put(holder, credit);
            room.add(bytesOf(holder));
        }
    }

    private static long bytesOf(Holder holder) {
        return holder.heapBytes() + CREDIT_BYTES;
    }

    /** Charges the topics of one request. */
    public final class Meter {
        private final RequestContext client;
        private final boolean refuses;
        private int throttleTimeMs;

        private Meter(RequestContext client, boolean refuses) {
            this.client = client;
            this.refuses = refuses;
        }

        public Mutation.Allowance allowance(ClientQuotasImage quotas, long nowMs) {
            Optional<Limit> limit = limitOf(client, quotas);
            return partitions -> limit.isEmpty() || take(limit.get(), partitions, nowMs);
        }

        public int throttleTimeMs() {
            return throttleTimeMs;
        }

        private boolean take(Limit limit, int partitions, long nowMs) {
            if (!limit.isEnforced()) {
                report(limit, partitions, 0, limit.perSecond());
                return true;
            }
            TokenBucket before = bucketOf(limit, nowMs);
            boolean isRefused = refuses && before.isOverdrawn();
            TokenBucket after = isRefused ? before : before.minus(partitions);
            int debtMs = after.debtMs(limit.perSecond());
            keep(limit.holder(), new Credit(after, nowMs + debtMs + windowMs));
            if (isRefused || !refuses) {
                throttleTimeMs = debtMs;
            }
            report(limit, isRefused ? 0 : partitions, throttleTimeMs, after.tokens());
            return !isRefused;
        }
    }
}
