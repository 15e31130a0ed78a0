package io.ottla.broker.observe.console;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.survey.Entry;
import io.ottla.broker.observe.status.survey.Survey;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.KeptConnections;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Takes the survey of {@code ottla status} for the start page, and keeps the last one. A survey costs more than a
 * {@link Census}, and logs in anew. So the next one waits until it is due, or until a census has seen a change. Any
 * thread may call this class, and viewers who ask at the same time wait for one survey.
 */
final class Checkups {
    private static final long KEPT_MS_MIN = 10_000;
    private static final long KEPT_MS_MAX = 60_000;

    /** A survey is kept for this many times as long as it took. */
    private static final long REST_FACTOR = 5;

    /** Longer than that of the command, since a busy broker also delays its own console. */
    private static final int ANSWER_TIMEOUT_MS = 2 * Survey.ANSWER_TIMEOUT_MS;

    private final Source source;
    private final LongSupplier clockMs;

    /** A monitor would pin a virtual thread on Java 21, while the survey needs others. */
    private final Lock surveying = new ReentrantLock();

    private volatile Kept kept;

    @FunctionalInterface
    interface Source {
        ClusterState survey(Snapshot known) throws IOException, InterruptedException;
    }

    private record Kept(ClusterState state, List<Object> outline, long fromMs, long untilMs) {
        /** The time is before {@code fromMs} if the clock was set back. */
        boolean holds(List<Object> present, long nowMs) {
            return nowMs >= fromMs && nowMs < untilMs && outline.equals(present);
        }
    }

    Checkups(Source source, LongSupplier clockMs) {
        this.source = source;
        this.clockMs = clockMs;
    }

    /** Surveys the cluster as the console's user. The own broker is asked where it is bound. */
    static ClusterState survey(ClusterClient.Home home, Snapshot known) throws IOException, InterruptedException {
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
        return new Survey(dialer, entry, Survey.Purpose.STATUS, ClientClock.REAL).take();
    }

    /** @throws IOException when the console's own broker does not answer */
    ClusterState state(Snapshot known) throws IOException, InterruptedException {
        surveying.lockInterruptibly();
        try {
            return keptOrNew(known);
        } finally {
            surveying.unlock();
        }
    }

    private ClusterState keptOrNew(Snapshot known) throws IOException, InterruptedException {
        List<Object> outline = outlineOf(known);
        long startMs = clockMs.getAsLong();
        Kept last = kept;
        if (last != null && last.holds(outline, startMs)) {
            return last.state();
        }
        ClusterState state = source.survey(known);
        long endMs = clockMs.getAsLong();
        // The brokers log each refusal.
        boolean mayBeRefused = !known.sight().isWhole() && !state.gaps().isEmpty();
        long keptMs =
                mayBeRefused ? KEPT_MS_MAX : Math.clamp((endMs - startMs) * REST_FACTOR, KEPT_MS_MIN, KEPT_MS_MAX);
        kept = new Kept(state, outline, endMs, endMs + keptMs);
        return state;
    }

    /** Called after a change, which the user wants to see at once. */
    void forget() {
        kept = null;
    }

    /** The facts of a census that stay the same under any load, until something happens. */
    private static List<Object> outlineOf(Snapshot snapshot) {
        return List.of(
                snapshot.brokers(),
                snapshot.unreachable(),
                snapshot.loads(),
                snapshot.groups().size());
    }
}
