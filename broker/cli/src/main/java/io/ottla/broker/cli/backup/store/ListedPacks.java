package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the packs that are missing, cut or archived, by one listing of the store and few reads. For one thread. */
public final class ListedPacks {
    private final BackupStore store;
    private final Map<String, StoredObject> byKey = new HashMap<>();

    /** Some stores archive without a sign in the listing. They begin with the oldest packs, which are asked for first. */
    private boolean triesNext = true;

    /** @param readableBytes the extents that end within these may be intact */
    public record Damage(String text, long readableBytes) {}

    public ListedPacks(BackupStore store) throws IOException, InterruptedException {
        this.store = store;
        store.list(RunId.PACKS).forEach(object -> byKey.put(object.key(), object));
    }

    public int count() {
        return byKey.size();
    }

    public Optional<Damage> damageOf(Pack pack) throws IOException, InterruptedException {
        StoredObject listed = byKey.get(pack.key());
        if (listed == null) {
            return Optional.of(new Damage(store.missing(pack.key()), 0));
        }
        if (triesNext || listed.hasArchiveClass()) {
            try {
                triesNext = false;
                store.reading(pack.key(), () -> readOneByte(pack));
            } catch (DamageException unreadable) {
                triesNext = unreadable.isOfArchive();
                return Optional.of(new Damage(unreadable.getMessage(), 0));
            }
        }
        if (listed.sizeBytes() == pack.bytes()) {
            return Optional.empty();
        }
        String how = "it has " + listed.sizeBytes() + " bytes in place of " + pack.bytes();
        return Optional.of(new Damage(store.damaged(pack.key(), how), listed.sizeBytes()));
    }

    private int readOneByte(Pack pack) throws IOException {
        try (var channel = store.objects()
                .get(store.prefix() + pack.key(), pack.extents().getFirst().position(), 1)) {
            return channel.read(ByteBuffer.allocate(1));
        }
    }
}
