package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The time that a write, a sync or a read takes in each data folder of a simulated process. */
final class DiskSpeed {
    private final Map<Calls, Long> timesMs = new LinkedHashMap<>();
    private long spentMs;

    private record Calls(Operation operation, Path dir) {}

    /** Sets the time of a write. */
    void set(Path dir, long ms) {
        set(Operation.WRITE, dir, ms);
    }

    void set(Operation operation, Path dir, long ms) {
        Calls calls = new Calls(operation, dir);
        timesMs.put(calls, ms);
        timesMs.remove(calls, 0L);
    }

    boolean isAnySlow() {
        return !timesMs.isEmpty();
    }

    /** True if writes or syncs are slow. Slow reads hold up only the pools. */
    boolean delaysChanges() {
        return isAnySlow() && (isSlow(Operation.WRITE) || isSlow(Operation.FORCE));
    }

    boolean isSlow(Operation operation) {
        for (Calls calls : timesMs.keySet()) {
            if (calls.operation() == operation) {
                return true;
            }
        }
        return false;
    }

    /** Called within each call to the disk. Returns its time. */
    long spend(Operation operation, Path file) {
        for (Map.Entry<Calls, Long> slow : timesMs.entrySet()) {
            if (slow.getKey().operation() == operation
                    && file.startsWith(slow.getKey().dir())) {
                spentMs += slow.getValue();
                return slow.getValue();
            }
        }
        return 0;
    }

    /** The time of all calls so far. */
    long spentMs() {
        return spentMs;
    }

    void heal() {
        timesMs.clear();
    }
}
