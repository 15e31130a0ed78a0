package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.text.LogText;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The name and labels of a series in the syntax of Prometheus, without the labels that name its client. All text of
 * clients passes through this class on its way to the page.
 *
 * @param labels sorted by name, each after a comma: {@code ,partition="0",topic="orders"}
 */
record Series(String name, String labels) implements Comparable<Series> {
    static final String COUNTER_SUFFIX = "_total";

    /** Keeps clients from forging the broker's own metrics. */
    private static final String PREFIX = "kafka_client_";

    private static final String STANDARD_PREFIX = "org.apache.kafka.";
    private static final String INFO = "ottla_client_info";
    private static final String CLIENT_ID = "client_id";
    private static final String INSTANCE_ID = "client_instance_id";
    private static final int NAME_CHARS_MAX = 200;

    /** The series of a point: {@code org.apache.kafka.producer.io.ratio} is {@code kafka_client_producer_io_ratio}. */
    static Series of(Payload.Point point) {
        String metric = point.metric();
        String name = PREFIX + identifier(metric, metric.startsWith(STANDARD_PREFIX) ? STANDARD_PREFIX.length() : 0);
        return new Series(
                point.isMonotonic() && !name.endsWith(COUNTER_SUFFIX) ? name + COUNTER_SUFFIX : name,
                text(byLabelName(point.attributes())));
    }

    /** The series that describes a client. The facts that the broker knows replace attributes of the same names. */
    static Series info(ClientIdentity client, Map<String, String> resource) {
        SortedMap<String, String> labels = byLabelName(resource);
        labels.put("client_software_name", client.softwareName());
        labels.put("client_software_version", client.softwareVersion());
        labels.put(
                "client_source_address",
                client.request().connection().remote().getAddress().getHostAddress());
        labels.put("user", client.request().principal().name());
        return new Series(INFO, text(labels));
    }

    /** The labels with which each series of a client begins. */
    static String labelsOf(ClientIdentity client) {
        return label(CLIENT_ID, client.request().clientId()) + ","
                + label(INSTANCE_ID, client.instanceId().toString());
    }

    private static SortedMap<String, String> byLabelName(Map<String, String> attributes) {
        SortedMap<String, String> labels = new TreeMap<>();
        attributes.forEach((key, value) -> {
            String name = identifier(key, 0);
            labels.put(!name.isEmpty() && Character.isLetter(name.charAt(0)) ? name : "key_" + name, value);
        });
        labels.remove(CLIENT_ID);
        labels.remove(INSTANCE_ID);
        return labels;
    }

    private static String identifier(String text, int start) {
        char[] letters = new char[Math.min(text.length() - start, NAME_CHARS_MAX)];
        for (int i = 0; i < letters.length; i++) {
            char letter = text.charAt(start + i);
            letters[i] = letter <= 'z' && Character.isLetterOrDigit(letter) ? letter : '_';
        }
        return new String(letters);
    }

    private static String text(SortedMap<String, String> labels) {
        StringBuilder text = new StringBuilder();
        labels.forEach((name, value) -> {
            // To Prometheus, a series with an empty label is the same as one without it.
            if (!value.isEmpty()) {
                text.append(',').append(label(name, value));
            }
        });
        return text.toString();
    }

    private static String label(String name, String value) {
        return name + "=\"" + LogText.printable(value).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** The name decides, so that clients cannot disagree about the type of a metric. */
    boolean isCounter() {
        return name.endsWith(COUNTER_SUFFIX);
    }

    int chars() {
        return name.length() + labels.length();
    }

    @Override
    public int compareTo(Series other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : labels.compareTo(other.labels);
    }
}
