package io.ottla.bench.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Acked;
import io.ottla.bench.soak.history.Event.Committed;
import io.ottla.bench.soak.history.Event.Committing;
import io.ottla.bench.soak.history.Event.Created;
import io.ottla.bench.soak.history.Event.Drained;
import io.ottla.bench.soak.history.Event.Failed;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A history that a test writes by hand. Each method returns the line of its last event, or the id of its record. */
final class Script {
    static final String LOG = "plain-0";
    static final String COPIES = "copied-0";
    static final String KEYS = "compacted-0";
    static final long RETENTION_MS = 300_000;

    private final List<Entry> entries = new ArrayList<>();
    private long timeMs;
    private long nextId;

    Script() {
        add(new Created(LOG, false, RETENTION_MS));
        add(new Created(COPIES, false, RETENTION_MS));
        add(new Created(KEYS, true, Long.MAX_VALUE));
    }

    long add(Event event) {
        entries.add(new Entry(entries.size() + 1, timeMs, event));
        return entries.size();
    }

    long lastLine() {
        return entries.size();
    }

    void pass(long ms) {
        timeMs += ms;
    }

    long send(String client, String log, long key, boolean isTombstone, long transaction, long source) {
        add(new Sent(client, nextId, log, key, isTombstone, transaction, source));
        return nextId++;
    }

    long send(long transaction) {
        return send("writer", LOG, Event.NONE, false, transaction, Event.NONE);
    }

    long acked(long id, long offset) {
        add(new Acked(id, offset));
        return id;
    }

    /** A record outside a transaction that is acknowledged. */
    long write(long offset) {
        return acked(send(Event.NONE), offset);
    }

    /** A record outside a transaction whose outcome is unknown. */
    long fail() {
        long id = send(Event.NONE);
        add(new Failed(id, "TimeoutException"));
        return id;
    }

    long commit(long transaction) {
        add(new Committing(transaction));
        return add(new Committed(transaction));
    }

    /** A reader begins at offset 0, and gets pairs of an offset and an id. */
    long read(String log, long... pairs) {
        add(new Positioned("reader", log, 0));
        return add(new Read("reader", log, every(pairs, 0), every(pairs, 1)));
    }

    static List<Long> every(long[] pairs, int from) {
        return IntStream.range(0, pairs.length / 2)
                .mapToObj(i -> pairs[2 * i + from])
                .toList();
    }

    Judgement judge() {
        return Judgement.of(entries::forEach);
    }

    /** Ends the run in order, and returns its anomalies. */
    List<Anomaly> anomalies() {
        add(new Drained());
        return judge().findings().examples();
    }

    void assertClean() {
        assertThat(anomalies()).isEmpty();
    }

    /** Demands one anomaly, of this kind, that names at least these lines. */
    void assertOnly(Anomaly.Kind kind, Long... lines) {
        assertThat(anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.kind()).isEqualTo(kind);
            assertThat(anomaly.lines()).isNotEmpty().containsAll(List.of(lines));
        });
    }
}
