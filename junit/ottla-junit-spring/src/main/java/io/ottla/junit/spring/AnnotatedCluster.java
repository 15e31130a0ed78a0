package io.ottla.junit.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.log.LogAccessor;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Reads an {@link EmbeddedOttla} as Spring Kafka reads its own annotation. */
record AnnotatedCluster(EmbeddedOttla annotation, PropertyResolver environment, ResourceLoader resources) {
    private static final LogAccessor LOG = new LogAccessor(EmbeddedOttla.class);
    private static final Pattern PLACEHOLDER_IN_KEY = Pattern.compile("[^=]*\\$\\{");
    private static final Pattern PLAIN_LISTENER = Pattern.compile("PLAINTEXT://[^,]*:(\\d{1,5})");

    /** Returns the brokers, which have yet to be started. */
    EmbeddedCluster prepare() {
        String[] topics = Stream.of(annotation.topics()).map(this::resolved).toArray(String[]::new);
        EmbeddedCluster cluster = EmbeddedKafkaBroker.class.isInterface()
                ? OttlaEmbeddedKafkaBroker.create(annotation.count(), annotation.partitions(), topics)
                : new EmbeddedCluster(annotation.count(), annotation.partitions(), topics);
        Map<String, String> properties = properties();
        int[] ports = ports();
        if (annotation.port() == 0 && springIgnoresPorts() && hasBusyPort(properties)) {
            LOG.warn("A port of @EmbeddedOttla is busy. The brokers take free ports, as those of @EmbeddedKafka do");
            properties.computeIfPresent(
                    "listeners", (key, value) -> PLAIN_LISTENER.matcher(value).matches() ? null : value);
            properties.remove("advertised.listeners");
        } else {
            cluster.kafkaPorts(ports);
        }
        cluster.adminTimeout(annotation.adminTimeout()).brokerProperties(properties);
        if (!annotation.bootstrapServersProperty().isBlank()) {
            cluster.brokerListProperty(resolved(annotation.bootstrapServersProperty()));
        }
        if (annotation.schemas()) {
            cluster.schemas();
        }
        return cluster;
    }

    private int[] ports() {
        int first = annotation.port();
        if (Arrays.equals(annotation.ports(), new int[] {0})) {
            return IntStream.range(0, annotation.count())
                    .map(place -> first == 0 ? 0 : first + place)
                    .toArray();
        }
        if (first != 0) {
            throw new IllegalArgumentException("@EmbeddedOttla has both port and ports; remove one of them");
        }
        return annotation.ports();
    }

    /**
     * True if {@code @EmbeddedKafka} would use KRaft. That broker takes free ports in any case, so projects have
     * several cached contexts that name the same port.
     */
    private boolean springIgnoresPorts() {
        return annotation.kraft()
                || AnnotationUtils.getDefaultValue(EmbeddedKafka.class, "zookeeperPort") == null
                || Objects.equals(AnnotationUtils.getDefaultValue(EmbeddedKafka.class, "kraft"), true);
    }

    private boolean hasBusyPort(Map<String, String> properties) {
        Matcher listener = PLAIN_LISTENER.matcher(properties.getOrDefault("listeners", ""));
        return IntStream.of(annotation.ports()).anyMatch(AnnotatedCluster::isBusy)
                || (listener.matches() && isBusy(Integer.parseInt(listener.group(1))));
    }

    private static boolean isBusy(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private Map<String, String> properties() {
        Properties properties = new Properties();
        String location = resolved(annotation.brokerPropertiesLocation());
        try {
            if (!location.isBlank()) {
                try (InputStream in = resources.getResource(location).getInputStream()) {
                    properties.load(in);
                }
            }
            for (String line : annotation.brokerProperties()) {
                // A placeholder may stand for a whole line. One in a value is resolved later, to keep its backslashes.
                properties.load(
                        new StringReader(PLACEHOLDER_IN_KEY.matcher(line).lookingAt() ? resolved(line) : line));
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the broker's properties from " + location, e);
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            values.put(resolved(key), resolved(properties.getProperty(key)));
        }
        return values;
    }

    private String resolved(String text) {
        return environment.resolvePlaceholders(text);
    }
}
