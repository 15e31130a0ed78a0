package io.ottla.tools.write;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Tells if a topic will soon delete copied records, since retention goes by their old timestamps. */
final class Retention {
    /** Few topics keep their records for less, and the look-up would slow down each small copy. */
    private static final Duration CHECKED_AGE_MIN = Duration.ofMinutes(10);

    private static final int TIMEOUT_MS = 5_000;

    private Retention() {}

    /** Empty also if the user may not see the topic's settings. */
    static Optional<String> warningFor(String topic, Duration age, Map<String, Object> given) {
        if (age.compareTo(CHECKED_AGE_MIN) < 0) {
            return Optional.empty();
        }
        Map<String, Object> settings = new HashMap<>(given);
        settings.put("request.timeout.ms", TIMEOUT_MS);
        settings.put("default.api.timeout.ms", TIMEOUT_MS);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(settings)) {
            Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
            return valueOf(config, "retention.ms")
                    .filter(text -> valueOf(config, "cleanup.policy").orElse("").contains("delete"))
                    .filter(text -> text.matches("\\d{1,18}") && Long.parseLong(text) < age.toMillis())
                    .map(text -> "the broker may soon delete records that are older than the topic's retention.ms="
                            + text + "; raise that setting, or write them with --new-timestamps");
        } catch (ExecutionException refused) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<String> valueOf(Config config, String key) {
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
    }
}
