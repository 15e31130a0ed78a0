package io.ottla.storage.object;

import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds objects by key. Any thread may call the methods, which block. An object appears whole or not at all, and each
 * later call sees it.
 *
 * <p>A call that fails may still take effect, even later. The exception's message names the cause for an operator, and
 * holds no secret.
 */
public interface ObjectStore extends AutoCloseable {
    /** The length that reads an object to its end. */
    long TO_THE_END = Long.MAX_VALUE;

    /** The limit of {@link #find(String)}. */
    int SMALL_BYTES_MAX = 64 * 1024;

    /** The limit of {@link #list(String)}. */
    int FEW_OBJECTS_MAX = 10_000;

    /** Takes the entries of a listing, which may be longer than the heap. It may call the store. */
    @FunctionalInterface
    interface Sink<T> {
        void accept(T entry) throws IOException;
    }

    /** Creates or replaces an object. Returns only when exactly these bytes are durable. */
    void put(String key, ObjectBody body) throws IOException;

    /**
     * Opens up to {@code lengthMax} bytes of an object, at least one. The caller closes the channel.
     *
     * @throws MissingObjectException when there is no such object
     * @throws ArchivedObjectException when the store has archived it
     */
    ReadableByteChannel get(String key, long position, long lengthMax) throws IOException;

    /** Lists the objects whose keys begin with {@code prefix}, in any order. Changes during the call may be missed. */
    void list(String prefix, Sink<StoredObject> sink) throws IOException;

    /** Lists the texts that keys have between {@code prefix} and the next slash, in any order. Some may come twice. */
    void folders(String prefix, Sink<String> sink) throws IOException;

    /** Deletes an object. A missing one is no error. */
    void delete(String key) throws IOException;

    /** Frees the space of puts for these keys below {@code prefix} that were left unfinished before this time of day. */
    void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) throws IOException;

    /** Closes the connections, without waiting for calls that run. */
    @Override
    void close();

    /** The objects of a prefix that has only a few. */
    default List<StoredObject> list(String prefix) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        list(prefix, object -> {
            if (found.size() == FEW_OBJECTS_MAX) {
                throw new TooLargeException("more than " + FEW_OBJECTS_MAX + " objects begin with " + prefix);
            }
            found.add(object);
        });
        return found;
    }

    /** The content of a small object; empty if there is no such object. */
    default Optional<byte[]> find(String key) throws IOException {
        return find(key, SMALL_BYTES_MAX);
    }

    /**
     * The content of an object; empty if there is no such object.
     *
     * @throws TooLargeException when it has more than {@code bytesMax}
     */
    default Optional<byte[]> find(String key, int bytesMax) throws IOException {
        try (InputStream content = Channels.newInputStream(get(key, 0, TO_THE_END))) {
            byte[] bytes = content.readNBytes(bytesMax);
            if (content.read() >= 0) {
                throw new TooLargeException(
                        "the object " + key + " is damaged: it has more than " + bytesMax + " bytes");
            }
            return Optional.of(bytes);
        } catch (MissingObjectException missing) {
            return Optional.empty();
        }
    }

    /**
     * Opens an object that is a file on a disk of this machine, and so can be sent without a copy. Otherwise empty.
     *
     * @throws MissingObjectException when such a store has no such object
     */
    default Optional<DiskFile> openIfLocal(String key) throws IOException {
        return Optional.empty();
    }
}
