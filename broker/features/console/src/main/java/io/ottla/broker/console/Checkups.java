package io.ottla.broker.console;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.KeptConnections;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.survey.Entry;
import io.ottla.broker.status.survey.Survey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Takes the survey of {@code ottla status} for the start page, and keeps the last one. A survey costs more than a
 * {@link Census}, and logs in anew. So the next one waits until it is due, or until a census has seen a change. Any
 * thread may call this class, and viewers who ask at the same time wait for one survey.
 *
 * <p>A slow survey, such as one with a frozen broker, is renewed in the background before it is due. So an open page
 * goes on meanwhile.
 */
final class Checkups {
    private static final long KEPT_MS_MIN = 10_000;
    private static final long KEPT_MS_MAX = 60_000;

    /** A survey is kept for this many times as long as it took. */
    private static final long REST_FACTOR = 5;

    /** An open page is renewed each second, so it shows no shorter wait. */
    private static final long NOTICED_MS = 1_000;

    /** Longer than that of the command, since a busy broker also delays its own console. */
    private static final int ANSWER_TIMEOUT_MS = 2 * Survey.ANSWER_TIMEOUT_MS;

    private final Source source;
    private final Executor threads;
    private final LongSupplier clockMs;

    private final AtomicReference<FutureTask<Kept>> underWay = new AtomicReference<>();
    private final AtomicReference<Kept> kept = new AtomicReference<>();

    @FunctionalInterface
    interface Source {
        ClusterState survey(Snapshot known) throws IOException, InterruptedException;
    }

    private record Kept(ClusterState state, List<Object> outline, long fromMs, long untilMs, AtomicLong renewalMs) {
        /** The time is before {@code fromMs} if the clock was set back. */
        boolean holds(List<Object> present, long nowMs) {
            return nowMs >= fromMs && nowMs < untilMs && outline.equals(present);
        }

        /** True for one caller at most. */
        boolean beginsRenewal(long nowMs) {
            return nowMs >= renewalMs.get() && renewalMs.getAndSet(Long.MAX_VALUE) <= nowMs;
        }
    }

    Checkups(Source source, Executor threads, LongSupplier clockMs) {
        this.source = source;
        this.threads = threads;
        this.clockMs = clockMs;
    }

    /** Surveys the cluster as the console's user. The own broker is asked where it is bound. */
    static ClusterState survey(ClusterClient.Home home, Snapshot known, Survey.Purpose purpose)
            throws IOException, InterruptedException {
        PeerAddress own = known.addressOf(home.brokerId())
                .orElse(new PeerAddress(
                        home.address().getHostString(), home.address().getPort()));
        KeptConnections.Dialer dialer = address -> address.equals(own)
                ? BrokerConnection.toHome(home, ANSWER_TIMEOUT_MS)
                : BrokerConnection.toOther(
                        home, new InetSocketAddress(address.host(), address.port()), ANSWER_TIMEOUT_MS);
        Entry entry;
        try (BrokerConnection broker = dialer.connect(own)) {
            entry = Entry.ask(own, broker);
        }
        return new Survey(dialer, entry, purpose, ClientClock.REAL).take();
    }

    /** @throws IOException when the console's own broker does not answer */
    ClusterState state(Snapshot known) throws IOException, InterruptedException {
        long nowMs = clockMs.getAsLong();
        Kept last = kept.get();
        if (last == null || !last.holds(outlineOf(known), nowMs)) {
            return awaited(known);
        }
        if (last.beginsRenewal(nowMs)) {
            threads.execute(() -> renew(last, known));
        }
        return last.state();
    }

    /** Waits for the survey that is under way, or takes one. */
    private ClusterState awaited(Snapshot known) throws IOException, InterruptedException {
        FutureTask<Kept> own = new FutureTask<>(() -> current(known));
        FutureTask<Kept> shared = underWay.updateAndGet(other -> other == null ? own : other);
        if (shared == own) {
            own.run();
            underWay.set(null);
        }
        try {
            return shared.get().state();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException noAnswer) {
                throw noAnswer;
            }
            throw new IllegalStateException("the survey of the cluster has failed", e.getCause());
        }
    }

    private Kept current(Snapshot known) throws IOException, InterruptedException {
        Kept last = kept.get();
        if (last == null || !last.holds(outlineOf(known), clockMs.getAsLong())) {
            last = take(known);
            kept.set(last);
        }
        return last;
    }

    /** Its result is dropped if a change has outdated {@code last} meanwhile. */
    private void renew(Kept last, Snapshot known) {
        try {
            kept.compareAndSet(last, take(known));
        } catch (IOException | RuntimeException toldWhenTheLastOneEnds) {
            // A viewer then waits for another survey, and gets its failure.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Kept take(Snapshot known) throws IOException, InterruptedException {
        long startMs = clockMs.getAsLong();
        ClusterState state = source.survey(known);
        long endMs = clockMs.getAsLong();
        long tookMs = endMs - startMs;
        // The brokers log each refusal.
        boolean mayBeRefused = !known.sight().isWhole() && !state.gaps().isEmpty();
        long keptMs = mayBeRefused ? KEPT_MS_MAX : Math.clamp(tookMs * REST_FACTOR, KEPT_MS_MIN, KEPT_MS_MAX);
        long leadMs = tookMs < NOTICED_MS ? 0 : Math.min(tookMs + 2 * NOTICED_MS, keptMs / 2);
        return new Kept(state, outlineOf(known), endMs, endMs + keptMs, new AtomicLong(endMs + keptMs - leadMs));
    }

    /** Called after a change, which the user wants to see at once. */
    void forget() {
        kept.set(null);
    }

    /** The facts of a census that stay the same under any load, until something happens. */
    private static List<Object> outlineOf(Snapshot snapshot) {
        return List.of(
                snapshot.brokers(),
                snapshot.unreachable(),
                snapshot.loads(),
                snapshot.groups().size(),
                snapshot.stuckGroups().size());
    }
}
