package io.ottla.broker.refusal;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import java.io.EOFException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * A node's record of refusals. Each cause has its own room, so a flood of one cause hides no other cause. Any thread may
 * call the methods.
 */
public final class Refusals {
    /** A client is forgotten when it has not been refused for this long. */
    public static final Duration MEMORY = Duration.ofMinutes(10);

    private final Metrics metrics;
    private final LongSupplier steadyMs;
    private final Map<Cause, OfCause> byCause = new ConcurrentHashMap<>();

    /** @param steadyMs a clock that never jumps */
    public Refusals(Metrics metrics, LongSupplier steadyMs) {
        this.metrics = metrics;
        this.steadyMs = steadyMs;
        // An alert on a rise of this counter needs its first value, 0.
        Counter unused = metrics.counter(counterOf(Cause.BROKER_FAILED));
    }

    private static MetricName counterOf(Cause cause) {
        return MetricName.of("refusals_total", "cause", cause.id());
    }

    private record OfCause(RefusedClients clients, RefusalLog log, MetricName counter) {}

    public void add(Client client, Refusal refusal) {
        add(client, refusal, null);
    }

    /** Notes that the broker has failed in a client's request. The log gets the stack trace. */
    public void addFailure(Client client, String work, Throwable failure) {
        if (failure instanceof EOFException || failure instanceof ClosedChannelException) {
            // A log was truncated after a failover, or closed, while its records were being sent. The client asks
            // again.
            add(client, new Refusal(Cause.CLOSED, work + ": " + failure));
            return;
        }
        String detail = work + ": " + failure.getClass().getSimpleName();
        add(client, new Refusal(Cause.BROKER_FAILED, detail), failure);
    }

    private void add(Client client, Refusal refusal, Throwable failure) {
        long nowMs = steadyMs.getAsLong();
        OfCause own = byCause.computeIfAbsent(
                refusal.cause(), cause -> new OfCause(new RefusedClients(), new RefusalLog(), counterOf(cause)));
        RefusedClients.Row row = own.clients().add(client, refusal, nowMs);
        if (row.isWorthTelling()) {
            metrics.counter(own.counter()).increment();
            own.log().write(row, nowMs, failure);
        }
    }

    /** The refusals of the last {@link #MEMORY} that an operator needs to hear of, sorted by their causes. */
    public List<Tally> recent() {
        long nowMs = steadyMs.getAsLong();
        return byCause.entrySet().stream()
                .filter(entry -> entry.getKey().report() != Cause.Report.ONLY_IN_LOG)
                .sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> entry.getValue().clients().rows(nowMs).stream())
                .filter(RefusedClients.Row::isWorthTelling)
                .map(row -> row.tally(nowMs))
                .toList();
    }
}
