package io.ottla.broker.backup.upkeep;

import io.ottla.broker.backup.format.RunId;
import io.ottla.broker.backup.store.BackupStore;
import io.ottla.broker.backup.store.DamageException;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The points that a run has removed together with most of the history. A wrong unit in one option is enough for that. */
public record RemovedPoints(BackupStore store) {
    /** Such a point and its objects stay for this many periods of upkeep. */
    private static final int KEPT_PERIODS = 7;

    long keptMs() {
        return KEPT_PERIODS * store.job().limits().upkeepMs();
    }

    /** Copies points that are about to be deleted. */
    void keep(List<String> keys) throws IOException, InterruptedException {
        copy(keys, RunId.REMOVED, damage -> store.job().say("A removed point is not kept, since " + damage + "."));
    }

    /** {@code ottla backup undelete}. */
    public JsonObject bringBack() throws IOException, InterruptedException {
        store.open();
        List<String> keys = store.keys(RunId.REMOVED);
        if (keys.isEmpty()) {
            throw new LastingException("the backup has no removed point that can be brought back");
        }
        List<String> back = copy(keys, RunId.POINTS, store.job()::problem);
        Deletions deletions = new Deletions(store);
        deletions.delete(back);
        deletions.tellRefusals();
        store.job()
                .say("Brought back " + Words.some(back.size(), "point")
                        + ". A run with the same --keep-within removes them again.");
        return new JsonObject().put("points", back.size());
    }

    /** Returns the keys that have a copy now. Overwrites none, which a locked bucket would refuse. */
    private List<String> copy(List<String> keys, String folder, Consumer<String> damaged)
            throws IOException, InterruptedException {
        Set<String> present = Set.copyOf(store.keys(folder));
        List<String> copied = new ArrayList<>();
        for (String key : keys) {
            store.job().progress(() -> "moving " + key);
            String target = RunId.in(key).orElseThrow().keyIn(folder);
            try {
                if (!present.contains(target)) {
                    store.copyPoint(key, target);
                }
                copied.add(key);
            } catch (DamageException damage) {
                damaged.accept(damage.getMessage());
            }
        }
        return copied;
    }
}
