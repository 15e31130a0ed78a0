package io.ottla.broker.refusal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The clients that were refused for one cause: at most {@value #ROWS_MAX} rows. When the rows are full, the user or
 * address with the most rows loses one. So a client that invents a new client id for each request displaces only itself.
 * Any thread may call the methods.
 */
final class RefusedClients {
    static final int ROWS_MAX = 20;

    /** A cause that healthy clients meet too counts when it has come this often, over {@link #REPEATED_MS} or more. */
    static final int REPEATED_TIMES = 5;

    static final long REPEATED_MS = 10_000;

    /** A row that does not count yet gives way to any other row when its client has been quiet for this long. */
    private static final long QUIET_MS = 2 * REPEATED_MS;

    /** A row that goes on is logged again after this time. */
    private static final long LOG_INTERVAL_MS = Refusals.MEMORY.toMillis();

    /** Immutable lists, the row that was refused longest ago first. */
    private final AtomicReference<List<Row>> rows = new AtomicReference<>(List.of());

    /**
     * @param isDue true if the latest refusal should be logged
     * @param logAtMs the time from which the next refusal should be logged
     */
    record Row(Client client, Refusal latest, long count, long firstMs, long lastMs, boolean isDue, long logAtMs) {
        private static Row none(Client client, Refusal refusal, long nowMs) {
            return new Row(client, refusal, 0, nowMs, nowMs, false, nowMs);
        }

        private Row plus(Client again, Refusal refusal, long nowMs) {
            Row next = new Row(again, refusal, count + 1, firstMs, nowMs, false, logAtMs);
            return next.isWorthTelling() && nowMs >= logAtMs
                    ? new Row(again, refusal, count + 1, firstMs, nowMs, true, nowMs + LOG_INTERVAL_MS)
                    : next;
        }

        private boolean isOf(Client other, Refusal refusal) {
            return client.isSameAs(other) && latest.resource().equals(refusal.resource());
        }

        private boolean isRecent(long nowMs) {
            return nowMs - lastMs < Refusals.MEMORY.toMillis();
        }

        boolean isWorthTelling() {
            return latest.cause().report() != Cause.Report.IF_REPEATED
                    || (count >= REPEATED_TIMES && lastMs - firstMs >= REPEATED_MS);
        }

        Tally tally(long nowMs) {
            return new Tally(client, latest, count, Math.max(0, nowMs - lastMs));
        }
    }

    /** Counts a refusal, and returns its row. */
    Row add(Client client, Refusal refusal, long nowMs) {
        return rows.updateAndGet(before -> with(before, client, refusal, nowMs)).getLast();
    }

    List<Row> rows(long nowMs) {
        return rows.get().stream().filter(row -> row.isRecent(nowMs)).toList();
    }

    private static List<Row> with(List<Row> before, Client client, Refusal refusal, long nowMs) {
        List<Row> after = new ArrayList<>(before.size() + 1);
        Row own = Row.none(client, refusal, nowMs);
        for (Row row : before) {
            if (row.isRecent(nowMs)) {
                if (row.isOf(client, refusal)) {
                    own = row;
                } else {
                    after.add(row);
                }
            }
        }
        if (after.size() == ROWS_MAX) {
            after.remove(leastNeeded(after, nowMs));
        }
        after.add(own.plus(client, refusal, nowMs));
        return after;
    }

    /**
     * Of the origin with the most rows, returns the row with the fewest refusals. Of equal rows, the oldest. Among rows
     * that do not count yet, it is the newest: otherwise 21 clients that ask in turn would displace each other for ever.
     */
    private static Row leastNeeded(List<Row> full, long nowMs) {
        Row oldest =
                full.stream().filter(row -> !row.isWorthTelling()).findFirst().orElse(null);
        if (oldest != null && nowMs - oldest.lastMs() >= QUIET_MS) {
            return oldest;
        }
        Map<String, Integer> rowsByOrigin = new HashMap<>();
        full.forEach(row -> rowsByOrigin.merge(row.client().origin(), 1, Integer::sum));
        Comparator<Row> byNeed = Comparator.<Row>comparingInt(
                        row -> -rowsByOrigin.get(row.client().origin()))
                .thenComparingLong(Row::count)
                .thenComparingLong(row -> row.isWorthTelling() ? row.lastMs() - nowMs : nowMs - row.lastMs());
        return full.stream().min(byNeed).orElseThrow();
    }
}
