package io.ottla.broker.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration keys and values from one source: a file, the environment or the command line. Immutable.
 *
 * @param values the values by key
 * @param places where each key was found, for messages: {@code server.properties, line 3}
 * @param newClusterId the cluster id for empty data folders, if the source has one
 * @param byVariables whether any key was given in the form of an environment variable, such as {@code KAFKA_LOG_DIRS}.
 *     Files may have such keys, too
 * @param sources the origins of the values that were read from other files, by key
 * @param ofBitnami the variables that only Bitnami's image knows, by their names in capitals
 */
public record GivenKeys(
        Map<String, String> values,
        Map<String, String> places,
        Optional<String> newClusterId,
        boolean byVariables,
        Map<String, ValueSource> sources,
        Map<String, String> ofBitnami) {
    public GivenKeys {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        places = Map.copyOf(places);
        sources = Map.copyOf(sources);
        ofBitnami = Map.copyOf(ofBitnami);
    }

    /** Keys that need neither other files nor Bitnami's rules. */
    public GivenKeys(
            Map<String, String> values,
            Map<String, String> places,
            Optional<String> newClusterId,
            boolean byVariables) {
        this(values, places, newClusterId, byVariables, Map.of(), Map.of());
    }

    /** Keys without places or a cluster id. */
    public static GivenKeys of(Map<String, String> values) {
        Map<String, String> byName = new LinkedHashMap<>();
        values.forEach((key, value) -> byName.put(Secrets.hiddenInKey(key), value));
        return new GivenKeys(byName, Map.of(), Optional.empty(), false);
    }

    /** A copy with these keys alone, and without the cluster id. */
    public GivenKeys only(Set<String> keys) {
        Map<String, String> kept = new LinkedHashMap<>(values);
        kept.keySet().retainAll(keys);
        return new GivenKeys(kept, places, Optional.empty(), byVariables);
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return "GivenKeys" + values.keySet();
    }

    /** True if the broker knows any of these keys. */
    public boolean tellAnything() {
        return values.keySet().stream().anyMatch(UnknownKeys::isKnown);
    }
}
