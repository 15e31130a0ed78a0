package io.ottla.broker.backup.upkeep;

import io.ottla.broker.backup.format.Pack;
import io.ottla.broker.backup.format.RunId;
import io.ottla.broker.backup.store.BackupStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the packs that are missing or cut, by one listing of the store. */
record PackSizes(BackupStore store, Map<String, Long> byKey) {
    static PackSizes of(BackupStore store) throws IOException, InterruptedException {
        Map<String, Long> byKey = new HashMap<>();
        store.list(RunId.PACKS).forEach(object -> byKey.put(object.key(), object.sizeBytes()));
        return new PackSizes(store, byKey);
    }

    Optional<String> damageOf(Pack pack) {
        Long storedBytes = byKey.get(pack.key());
        if (storedBytes == null) {
            return Optional.of(store.missing(pack.key()));
        }
        return storedBytes == pack.bytes()
                ? Optional.empty()
                : Optional.of(
                        store.damaged(pack.key(), "it has " + storedBytes + " bytes in place of " + pack.bytes()));
    }
}
