package io.ottla.broker.config;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The keys of a node from all sources, while they are read and completed. For use by one thread.
 *
 * @param places where each key was found, for messages
 * @param sources the origins of values that are kept outside the settings, by key
 */
public record NodeKeys(
        Map<String, String> values,
        Map<String, String> places,
        Map<String, ValueSource> sources,
        List<String> warnings) {

    public boolean has(String key) {
        return !get(key).isEmpty();
    }

    /** The value of a key; empty if it is not set. */
    public String get(String key) {
        return values.getOrDefault(key, "").strip();
    }

    /** True if the keys name the controllers. Otherwise, the node is the only one of its cluster. */
    boolean nameControllers() {
        return has("controller.quorum.voters") || has("controller.quorum.bootstrap.servers");
    }

    /** Sets a key, unless it is set already. */
    public void offer(String key, String value) {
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

    /**
     * Warns about the keys that are set, but have no effect.
     *
     * @param why completes "has no effect, since"
     */
    public void warnOfIdle(Predicate<String> isIdle, String why) {
        List<String> idle = values.keySet().stream()
                .filter(key -> isIdle.test(key) && has(key) && UnknownKeys.isKnown(key))
                .toList();
        if (!idle.isEmpty()) {
            warnings.add(String.join(", ", idle) + (idle.size() == 1 ? " has" : " have") + " no effect, since " + why);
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
