package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The points that a run has removed together with most of the history. A wrong unit in one option is enough for that. */
public record RemovedPoints(BackupStore store) {
    /** Such a point and its objects stay for this many periods of upkeep. */
    private static final int KEPT_PERIODS = 7;

    long keptMs() {
        return KEPT_PERIODS * store.job().limits().upkeepMs();
    }

    /** Copies points that are about to be deleted. Overwrites no object, which a locked bucket would refuse. */
    void keep(List<String> keys) throws IOException, InterruptedException {
        Set<String> present = Set.copyOf(store.keys(RunId.REMOVED));
        long period = store.job().clock().nowMs() / store.job().limits().upkeepMs();
        for (String key : keys) {
            store.job().progress(() -> "moving " + key);
            String target = RunId.in(key).orElseThrow().removedKey(period);
            try {
                if (!present.contains(target)) {
                    store.copyPoint(key, target);
                }
            } catch (DamageException damage) {
                store.job().say("A removed point is not kept, since " + damage.getMessage() + ".");
            }
        }
    }

    /** Returns the key of the newest copy for the key of each point that is not back yet. */
    Map<String, String> copies() throws IOException, InterruptedException {
        Map<String, String> copies = new TreeMap<>();
        store.keys(RunId.REMOVED)
                .forEach(key -> copies.put(RunId.in(key).orElseThrow().pointKey(), key));
        store.keys(RunId.POINTS).forEach(copies::remove);
        return copies;
    }

    /** {@code ottla backup undelete}. The copies stay for their time, since a run may be removing the points again. */
    public JsonObject bringBack() throws IOException, InterruptedException {
        store.open();
        Map<String, String> copies = copies();
        if (copies.isEmpty()) {
            throw new LastingException("the backup has no removed point that can be brought back");
        }
        Set<String> indexes = Set.copyOf(store.keys(RunId.INDEXES));
        int count = 0;
        for (var copy : copies.entrySet()) {
            store.job().progress(() -> "moving " + copy.getValue());
            try {
                checkIndexes(copy.getValue(), indexes);
                store.copyPoint(copy.getValue(), copy.getKey());
                count++;
            } catch (LastingException damage) {
                store.job().problem("some points stay removed, since " + damage.getMessage());
            }
        }
        store.job()
                .say("Brought back " + Words.some(count, "point")
                        + ". A run with the same --keep-within removes them again.");
        return new JsonObject().put("points", count);
    }

    private void checkIndexes(String key, Set<String> stored) throws IOException, InterruptedException {
        for (Index index : store.outline(key).map(Outline::indexes).orElse(List.of())) {
            if (!stored.contains(index.key())) {
                throw new LastingException(store.missing(index.key()) + "; a run of release 1.1.0 may have deleted it");
            }
        }
    }
}
