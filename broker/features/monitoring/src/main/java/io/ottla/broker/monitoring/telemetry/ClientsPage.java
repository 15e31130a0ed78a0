package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.monitoring.prometheus.PageSection;
import java.io.IOException;
import java.io.Writer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * The series of all clients at one moment. A thousand clients fill more than ten megabytes, and the library of
 * Prometheus would need all of them in memory at once. So this class writes the lines itself.
 */
final class ClientsPage implements PageSection {
    private final List<ClientSeries> clients;

    /** A place in the series of a client. */
    private static final class Cursor {
        private final ClientSeries client;
        private int index;

        Cursor(ClientSeries client) {
            this.client = client;
        }

        Series series() {
            return client.series()[index];
        }
    }

    ClientsPage(List<ClientSeries> clients) {
        this.clients = clients;
    }

    /** Merges the sorted series of the clients, since all lines of a metric must stand together. */
    @Override
    public void writeTo(Writer out, Format format) throws IOException {
        Queue<Cursor> cursors = new PriorityQueue<>(
                Comparator.comparing(cursor -> cursor.series().name()));
        clients.stream().filter(client -> !client.isEmpty()).map(Cursor::new).forEach(cursors::add);
        Set<String> begun = new HashSet<>();
        for (Cursor next = cursors.poll(); next != null; next = cursors.poll()) {
            Series series = next.series();
            if (begun.add(series.name())) {
                out.write(head(series, format, begun));
            }
            out.append(series.name())
                    .append('{')
                    .append(next.client.labels())
                    .append(series.labels())
                    .append("} ");
            out.append(Double.toString(next.client.values()[next.index])).append('\n');
            if (++next.index < next.client.series().length) {
                cursors.add(next);
            }
        }
    }

    /** In OpenMetrics, the counter {@code x_total} also claims {@code x} and {@code x_created}. Both sort before it. */
    private static String head(Series series, Format format, Set<String> begun) {
        String name = series.name();
        if (!series.isCounter()) {
            return head(name, "gauge");
        }
        String stem = name.substring(0, name.length() - Series.COUNTER_SUFFIX.length());
        return switch (format) {
            case PROMETHEUS -> head(name, "counter");
            case OPEN_METRICS ->
                begun.contains(stem) || begun.contains(stem + "_created")
                        ? head(name, "unknown")
                        : head(stem, "counter");
        };
    }

    private static String head(String family, String type) {
        return "# HELP " + family + " Pushed by clients\n# TYPE " + family + " " + type + "\n";
    }
}
