package io.ottla.tools.write;

import io.ottla.tools.encode.Doubts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Stops a copy before a record that the topic would delete at once. That happens if the broker counts retention from a
 * record's timestamp, as Kafka does, and not from its arrival.
 */
final class Retention {
    /** Few topics keep their records for less, and the look-up would slow down each small copy. */
    private static final Duration CHECKED_AGE_MIN = Duration.ofMinutes(10);

    private static final String FROM_ARRIVAL = "ottla.retention.from.arrival.enable";
    private static final int TIMEOUT_MS = 5_000;

    private final String topic;
    private final Map<String, Object> settings;
    private final Doubts doubts;
    private final Consumer<String> warnings;
    private Long retentionMs;
    private boolean isChecked;

    Retention(String topic, Map<String, Object> given, Doubts doubts, Consumer<String> warnings) {
        this.topic = topic;
        this.doubts = doubts;
        this.warnings = warnings;
        settings = new HashMap<>(given);
        settings.put("request.timeout.ms", TIMEOUT_MS);
        settings.put("default.api.timeout.ms", TIMEOUT_MS);
    }

    /** Passes each record if the user may not see the topic's settings. */
    void check(long ageMs) {
        if (isChecked || ageMs < CHECKED_AGE_MIN.toMillis()) {
            return;
        }
        if (retentionMs == null) {
            retentionMs = ask(this::retentionMsBy).orElse(Long.MAX_VALUE);
        }
        if (ageMs > retentionMs) {
            isChecked = true;
            String problem = " delete records that are older than the topic's retention.ms=" + retentionMs
                    + "; raise that setting, or write them with --new-timestamps";
            Optional<Boolean> countsFromArrival = ask(Retention::countsFromArrival);
            if (countsFromArrival.isEmpty()) {
                warnings.accept("a broker without " + FROM_ARRIVAL + "=true, such as Kafka, will soon" + problem);
            } else if (!countsFromArrival.get()) {
                doubts.raise("the broker would soon" + problem);
            }
        }
    }

    private interface Question<T> {
        Optional<T> ask(Admin admin) throws ExecutionException, InterruptedException;
    }

    /** Empty also after a refusal. */
    private <T> Optional<T> ask(Question<T> question) {
        try (Admin admin = Admin.create(settings)) {
            return question.ask(admin);
        } catch (ExecutionException refused) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private Optional<Long> retentionMsBy(Admin admin) throws ExecutionException, InterruptedException {
        Config config = describe(admin, new ConfigResource(ConfigResource.Type.TOPIC, topic));
        boolean expiresByTimestamps = valueOf(config, "cleanup.policy").contains("delete")
                && !valueOf(config, "message.timestamp.type").equals("LogAppendTime");
        return Optional.of(valueOf(config, "retention.ms"))
                .filter(text -> expiresByTimestamps && text.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }

    private static Optional<Boolean> countsFromArrival(Admin admin) throws ExecutionException, InterruptedException {
        Node broker = admin.describeCluster().nodes().get().iterator().next();
        Config config = describe(admin, new ConfigResource(ConfigResource.Type.BROKER, broker.idString()));
        return Optional.of(Boolean.parseBoolean(valueOf(config, FROM_ARRIVAL).strip()));
    }

    private static Config describe(Admin admin, ConfigResource resource)
            throws ExecutionException, InterruptedException {
        return admin.describeConfigs(List.of(resource)).all().get().get(resource);
    }

    private static String valueOf(Config config, String key) {
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value).orElse("");
    }
}
