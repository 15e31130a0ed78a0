package io.ottla.broker.config;

import java.util.List;
import java.util.Map;

/**
 * The keys of a node from all sources, while they are read and completed. For use by one thread.
 *
 * @param places where each key was found, for messages
 * @param sources the origins of values that are kept outside the settings, by key
 */
record NodeKeys(
        Map<String, String> values,
        Map<String, String> places,
        Map<String, ValueSource> sources,
        List<String> warnings) {

    boolean has(String key) {
        return !get(key).isEmpty();
    }

    /** The value of a key; empty if it is not set. */
    String get(String key) {
        return values.getOrDefault(key, "").strip();
    }

    /** True if the keys name the controllers. Otherwise, the node is the only one of its cluster. */
    boolean nameControllers() {
        return has("controller.quorum.voters") || has("controller.quorum.bootstrap.servers");
    }

    /** Sets a key, unless it is set already. */
    void offer(String key, String value) {
        if (!has(key)) {
            values.put(key, value);
        }
    }

    void offer(String key, ValueSource source) {
        if (!has(key)) {
            values.put(key, source.read());
            sources.put(key, source);
        }
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }

    /** True if a key with this ending has a value, for all listeners or for one. */
    boolean hasEnding(String ending) {
        return values.keySet().stream().anyMatch(key -> key.endsWith(ending) && has(key));
    }
}
