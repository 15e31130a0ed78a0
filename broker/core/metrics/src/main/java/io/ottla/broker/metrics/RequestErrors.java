package io.ottla.broker.metrics;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters of errors in answers. Errors for any console and for Ottla's commands are counted a second time, so
 * that the console can leave them out. They stay in the first counter, because any client can take those names.
 */
public final class RequestErrors {
    /** The name by which metrics, quotas and logs know the console. */
    public static final String CONSOLE_CLIENT_ID = "ottla-console";

    /** The name of Ottla's commands, apart from those on Kafka's client. Up to release 1.4.0, they had the console's. */
    public static final String COMMAND_CLIENT_ID = "ottla-command";

    private static final String OF_ALL = "request_errors_total";
    private static final String OF_CONSOLE = "console_request_errors_total";

    private RequestErrors() {}

    public static boolean isOfConsoleOrCommand(String clientId) {
        return clientId.equals(CONSOLE_CLIENT_ID) || clientId.equals(COMMAND_CLIENT_ID);
    }

    public static void count(Metrics metrics, String api, String error, String clientId) {
        Map<String, String> labels = Map.of("api", api, "error", error);
        if (isOfConsoleOrCommand(clientId)) {
            metrics.counter(new MetricName(OF_CONSOLE, labels)).increment();
        }
        metrics.counter(new MetricName(OF_ALL, labels)).increment();
    }

    /** The errors of all clients but consoles and commands, sorted by the labels {@code api} and {@code error}. */
    public static Map<MetricName, Long> ofOtherClients(Metrics metrics) {
        Map<MetricName, Long> errors = new TreeMap<>(Comparator.comparing(MetricName::toString));
        for (Sample sample : metrics.snapshot()) {
            MetricName series = sample.name();
            if (sample instanceof Sample.Count count && series.name().equals(OF_ALL)) {
                errors.merge(series, count.sum(), Long::sum);
            } else if (sample instanceof Sample.Count count && series.name().equals(OF_CONSOLE)) {
                errors.merge(new MetricName(OF_ALL, series.labels()), -count.sum(), Long::sum);
            }
        }
        errors.values().removeIf(count -> count <= 0);
        return errors;
    }
}
