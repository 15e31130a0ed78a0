package io.ottla.broker.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.function.Executable;

/** A folder with the rules that a bucket can have: a lock of young objects, and an archive. */
final class RuledStore implements ObjectStore {
    final Set<String> archived = new HashSet<>();
    final Set<String> unreadable = new HashSet<>();
    boolean listsClasses = true;
    long lockMs;
    boolean isFull;

    /** The position of a byte that cannot be read, by key. */
    final Map<String, Long> badSectors = new HashMap<>();

    /** Each runs once, after the put of its key. */
    final Map<String, Executable> afterPuts = new HashMap<>();

    private final ObjectStore folder;
    private final ClientClock clock;
    private final Map<String, Long> writtenMs = new HashMap<>();

    RuledStore(Path root, ClientClock clock) {
        this.folder = new FolderStore(new FileDisk(), root, new SplittableRandom(1));
        this.clock = clock;
    }

    @Override
    public void put(String key, ObjectBody body) throws IOException {
        if (isFull) {
            throw new IOException("No space left on device");
        }
        folder.put(key, body);
        writtenMs.put(key, clock.nowMs());
        if (afterPuts.containsKey(key)) {
            assertDoesNotThrow(afterPuts.remove(key));
        }
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        if (archived.contains(key)) {
            throw new ArchivedObjectException(key);
        }
        long bad = badSectors.getOrDefault(key, -1L);
        if (unreadable.contains(key) || (bad >= position && bad - position < lengthMax)) {
            throw new IOException("Input/output error");
        }
        return folder.get(key, position, lengthMax);
    }

    @Override
    public void list(String prefix, Sink<StoredObject> sink) throws IOException {
        folder.list(
                prefix,
                file -> sink.accept(new StoredObject(
                        file.key(),
                        file.sizeBytes(),
                        writtenMs.getOrDefault(file.key(), 0L),
                        listsClasses && archived.contains(file.key()))));
    }

    @Override
    public void folders(String prefix, Sink<String> sink) throws IOException {
        folder.folders(prefix, sink);
    }

    @Override
    public void delete(String key) throws IOException {
        if (clock.nowMs() - writtenMs.getOrDefault(key, 0L) < lockMs) {
            throw new IOException("the object is locked");
        }
        folder.delete(key);
    }

    @Override
    public void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) throws IOException {
        folder.dropUnfinished(prefix, keys, beforeMs);
    }

    @Override
    public void close() {
        folder.close();
    }
}
