package io.ottla.broker.metrics;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters of errors in answers. Errors for the console of any broker are counted a second time, so that it can
 * leave them out. They stay in the first counter, because any client can take the console's name.
 */
public final class RequestErrors {
    /** The name by which metrics, quotas and logs know the console. */
    public static final String CONSOLE_CLIENT_ID = "ottla-console";

    private static final String OF_ALL = "request_errors_total";
    private static final String OF_CONSOLE = "console_request_errors_total";

    private RequestErrors() {}

    public static void count(Metrics metrics, String api, String error, String clientId) {
        Map<String, String> labels = Map.of("api", api, "error", error);
        if (clientId.equals(CONSOLE_CLIENT_ID)) {
            metrics.counter(new MetricName(OF_CONSOLE, labels)).increment();
        }
        metrics.counter(new MetricName(OF_ALL, labels)).increment();
    }

    /** The errors of all clients but the console, sorted by the labels {@code api} and {@code error}. */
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
