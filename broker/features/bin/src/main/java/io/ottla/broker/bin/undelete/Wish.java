package io.ottla.broker.bin.undelete;

import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.Optional;

/**
 * What a user asks an undelete for.
 *
 * @param topicId chooses among several entries with the name
 * @param newName by default, the former name, or {@code NAME-restored} if that is taken
 * @param settings replace the former ones
 */
public record Wish(String topic, Optional<Uuid> topicId, Optional<String> newName, Map<String, String> settings) {

    public static Wish of(String topic) {
        return new Wish(topic, Optional.empty(), Optional.empty(), Map.of());
    }
}
