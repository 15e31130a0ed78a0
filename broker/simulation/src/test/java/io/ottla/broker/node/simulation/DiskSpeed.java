package io.ottla.broker.node.simulation;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The time that a write takes in each data folder of a simulated process. Only shards, writers and the keeper wait. */
final class DiskSpeed {
    private final Map<Path, Long> writeMs = new LinkedHashMap<>();

    private long spentMs;

    void set(Path dir, long ms) {
        writeMs.put(dir, ms);
        writeMs.remove(dir, 0L);
    }

    boolean isAnySlow() {
        return !writeMs.isEmpty();
    }

    long writeMs(Path file) {
        for (Map.Entry<Path, Long> dir : writeMs.entrySet()) {
            if (file.startsWith(dir.getKey())) {
                return dir.getValue();
            }
        }
        return 0;
    }

    /** Called within each write. */
    void spend(Path file) {
        spentMs += writeMs(file);
    }

    /** The time of all writes so far. */
    long spentMs() {
        return spentMs;
    }

    void heal() {
        writeMs.clear();
    }
}
