package io.ottla.broker.net.dispatch.quota;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;

/**
 * Applies the quotas of clients on produced bytes, fetched bytes and request time. Any thread may call this class.
 *
 * <p>The callback {@code throttleTimeMs} gets the time for which a client is throttled. If the client has a limit, one
 * {@link Shard} keeps the client's rate, and calls back on the shard's thread. If the shard's inbox is full, the client
 * is not throttled.
 */
public final class ClientQuotas implements ImageListener, RequestQuota {
    private static final double PERCENT = 100;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<Shard> shards;
    private final List<QuotaLedger> ledgers;
    private final QuotaWindow window;
    private final ThrottledReaders throttledReaders = new ThrottledReaders();
    private volatile QuotaBook book = QuotaBook.EMPTY;

    /** Null unless the node has MBeans. */
    private volatile QuotaProbe probe;

    public ClientQuotas(List<Shard> shards, QuotaWindow window, StateBudget budget) {
        CacheShare room =
                new CacheShare(budget, StateKind.SESSIONS, 1, 10, "The quotas of some client ids are not enforced");
        this.shards = shards;
        this.ledgers = shards.stream().map(any -> new QuotaLedger(window, room)).toList();
        this.window = window;
    }

    /** Reports each use, also by clients without a limit while any limit of that kind exists. */
    public void reportTo(QuotaProbe given) {
        probe = given;
    }

    public ThrottledReaders throttledReaders() {
        return throttledReaders;
    }

    /** Wraps the callback of a charge, so that the probe learns of the use. */
    private IntConsumer reporting(ClientQuotaKey kind, Limit limit, IntToLongFunction amount, IntConsumer next) {
        QuotaProbe listening = probe;
        if (listening == null) {
            return next;
        }
        return throttleTimeMs -> {
            listening.used(limit.holder().subjectOf(kind), amount.applyAsLong(throttleTimeMs), throttleTimeMs);
            next.accept(throttleTimeMs);
        };
    }

    private void report(ClientQuotaKey kind, Limit limit, long amount) {
        QuotaProbe listening = probe;
        if (listening != null) {
            listening.used(limit.holder().subjectOf(kind), amount, 0);
        }
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (delta.quotas()) {
            book = QuotaBook.of(after.quotas());
        }
    }

    /** Charges a Produce request, and passes on how long the client is throttled. */
    public void produced(RequestContext client, IntConsumer throttleTimeMs) {
        Optional<Limit> limit = limit(book.produced(), client);
        if (limit.isEmpty()) {
            throttleTimeMs.accept(0);
            return;
        }
        send(
                limit.get(),
                (ledger, nowMs) -> ledger.charge(QuotaLedger.Kind.PRODUCED, limit.get(), client.requestBytes(), nowMs),
                reporting(ClientQuotaKey.PRODUCER_BYTE_RATE, limit.get(), ms -> client.requestBytes(), throttleTimeMs));
    }

    /** The account that the fetches of a client are charged to; empty if they are neither limited nor measured. */
    public Optional<Account> ofReader(RequestContext client) {
        return limit(book.fetched(), client).map(limit -> {
            // A consumer has its MBean even while it gets no records.
            report(ClientQuotaKey.CONSUMER_BYTE_RATE, limit, 0);
            return new Account(this, limit);
        });
    }

    /** Charges the fetches of a client that has a limit on fetched bytes. */
    public static final class Account {
        private final ClientQuotas quotas;
        private final Limit limit;

        private Account(ClientQuotas quotas, Limit limit) {
            this.quotas = quotas;
            this.limit = limit;
        }

        /**
         * The highest number of bytes that one fetch may return. More would exceed the limit even for a client that was
         * idle.
         */
        public int burstBytes() {
            return (int) quotas.window.burst(limit.perSecond());
        }

        /**
         * Charges the records of a response before they are sent. If the client is throttled, nothing is charged, and
         * the response must contain no records.
         */
        public void charge(long bytes, IntConsumer throttleTimeMs) {
            quotas.send(
                    limit,
                    (ledger, nowMs) -> ledger.chargeIfWithin(QuotaLedger.Kind.FETCHED, limit, (double) bytes, nowMs),
                    quotas.reporting(
                            ClientQuotaKey.CONSUMER_BYTE_RATE, limit, ms -> ms > 0 ? 0 : bytes, throttleTimeMs));
        }

        /** See {@link ThrottledReaders#note}. */
        public void noteThrottled(RequestContext client, int throttleTimeMs) {
            quotas.throttledReaders.note(client, throttleTimeMs);
        }

        /** Charges records that are sent even if the client is throttled. */
        public void chargeSent(long bytes, IntConsumer throttleTimeMs) {
            quotas.send(
                    limit,
                    (ledger, nowMs) -> ledger.charge(QuotaLedger.Kind.FETCHED, limit, (double) bytes, nowMs),
                    quotas.reporting(ClientQuotaKey.CONSUMER_BYTE_RATE, limit, ms -> bytes, throttleTimeMs));
        }
    }

    @Override
    public boolean isSet() {
        return !book.requestTime().isEmpty();
    }

    @Override
    public void spent(RequestContext client, long durationNs) {
        limit(book.requestTime(), client).ifPresent(limit -> {
            report(ClientQuotaKey.REQUEST_PERCENTAGE, limit, durationNs);
            chargeTime(limit, durationNs, unused -> {});
        });
    }

    @Override
    public void throttled(RequestContext client, IntConsumer throttleTimeMs) {
        Optional<Limit> limit = limit(book.requestTime(), client);
        if (limit.isEmpty()) {
            throttleTimeMs.accept(0);
            return;
        }
        chargeTime(limit.get(), 0, reporting(ClientQuotaKey.REQUEST_PERCENTAGE, limit.get(), ms -> 0, throttleTimeMs));
    }

    /**
     * Charges request time. A client above its limit is throttled for {@code quota.window.size.seconds} at most. Its
     * next request checks the rate again.
     */
    private void chargeTime(Limit limit, long durationNs, IntConsumer throttleTimeMs) {
        double percent = PERCENT * durationNs / SECOND_NS;
        send(
                limit,
                (ledger, nowMs) -> Math.min(
                        window.sampleMs(), ledger.charge(QuotaLedger.Kind.REQUEST_TIME, limit, percent, nowMs)),
                throttleTimeMs);
    }

    private Optional<Limit> limit(Limits limits, RequestContext client) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        String user = client.principal().name();
        return probe == null
                ? limits.of(user, client.clientId())
                : Optional.of(limits.measured(user, client.clientId()));
    }

    /** Charges a client in a ledger. */
    @FunctionalInterface
    private interface Entry {
        /** Returns how long the client is throttled, in milliseconds. */
        long make(QuotaLedger ledger, long nowMs);
    }

    private void send(Limit limit, Entry entry, IntConsumer throttleTimeMs) {
        if (!limit.isEnforced()) {
            throttleTimeMs.accept(0);
            return;
        }
        int index = Math.floorMod(limit.holder().hashCode(), shards.size());
        try {
            shards.get(index).send(new Charge(ledgers.get(index), entry, throttleTimeMs));
        } catch (ShardOverloadedException overloaded) {
            throttleTimeMs.accept(0);
        }
    }

    /** Carries an entry to the shard that owns the ledger. */
    private static final class Charge implements ShardMessage {
        private final QuotaLedger ledger;
        private final Entry entry;
        private final IntConsumer throttleTimeMs;
        private boolean delivered;

        private Charge(QuotaLedger ledger, Entry entry, IntConsumer throttleTimeMs) {
            this.ledger = ledger;
            this.entry = entry;
            this.throttleTimeMs = throttleTimeMs;
        }

        @Override
        public void deliver(ShardTurn turn) {
            long ms = entry.make(ledger, turn.steadyMs());
            delivered = true;
            throttleTimeMs.accept((int) Math.min(Integer.MAX_VALUE, ms));
        }

        @Override
        public void failed(Throwable cause) {
            if (!delivered) {
                throttleTimeMs.accept(0);
            }
        }
    }
}
