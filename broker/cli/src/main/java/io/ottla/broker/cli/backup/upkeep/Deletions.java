package io.ottla.broker.cli.backup.upkeep;

import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.Words;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** Deletes objects, and goes on after a refusal. A bucket may lock its young objects, which a later run then deletes. */
final class Deletions {
    private final BackupStore store;
    private final List<String> refused = new ArrayList<>();
    private String reason = "";

    Deletions(BackupStore store) {
        this.store = store;
    }

    /**
     * Returns the keys that are gone. Gives up once the store has refused all for some time.
     *
     * @param keys the oldest first
     */
    SequencedSet<String> delete(List<String> keys) {
        SequencedSet<String> gone = new LinkedHashSet<>();
        Patience patience = store.job().patience();
        for (String key : keys) {
            store.job().progress(() -> "deleting " + key);
            try {
                store.delete(key);
                gone.add(key);
                patience.noteProgress();
            } catch (IOException refusal) {
                refused.add(key);
                reason = RefusalReason.of(refusal);
                if (patience.isOver()) {
                    break;
                }
            }
        }
        return gone;
    }

    Optional<String> refusals() {
        return refused.stream()
                .findFirst()
                .map(first ->
                        "the store keeps " + Words.firstOf(store.prefix() + first, refused.size()) + ": " + reason);
    }

    void tellRefusals() {
        refusals().ifPresent(text -> store.job().say("Some deletions are left to a later run, since " + text + "."));
    }
}
