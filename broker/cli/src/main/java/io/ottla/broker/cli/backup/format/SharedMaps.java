package io.ottla.broker.cli.backup.format;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Lets topics with equal settings share one map. Otherwise, each would take kilobytes of heap. */
public final class SharedMaps {
    private final Map<Map<String, String>, Map<String, String>> known = new HashMap<>();

    public Map<String, String> share(Map<String, String> settings) {
        return known.computeIfAbsent(settings, Collections::unmodifiableMap);
    }
}
