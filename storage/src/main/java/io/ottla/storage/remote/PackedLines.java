package io.ottla.storage.remote;

import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.ReadRoom;
import io.ottla.wire.io.Uuid;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Items as lines of text in gzip, whose checksum reveals damage. Only one line at a time is in the heap.
 *
 * @param parser throws {@link IllegalArgumentException} for a line that is no item
 * @param heapBytes estimates the size of an item
 */
record PackedLines<T>(Function<T, String> formatter, Function<String, T> parser, ToLongFunction<T> heapBytes) {
    static final PackedLines<Uuid> IDS = new PackedLines<>(Uuid::toString, Uuid::parse, id -> HeapCost.ID);

    private static final int BUFFER_BYTES = 8 * 1024;

    ObjectBody pack(Collection<T> items) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            for (T item : items) {
                out.write((formatter.apply(item) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return ObjectBody.of(packed.toByteArray());
    }

    /**
     * Downloads the items, and adds them to {@code claim}. Empty if the object is damaged.
     *
     * @throws MissingObjectException when there is no such object
     */
    Optional<List<T>> read(ObjectStore store, String key, ReadRoom.Claim claim) throws IOException {
        try (InputStream packed = Channels.newInputStream(store.get(key, 0, ObjectStore.TO_THE_END));
                InputStream text = new GZIPInputStream(packed, BUFFER_BYTES)) {
            return Optional.of(items(text, claim));
        } catch (ZipException | EOFException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** Like {@link #read}, but a missing object has no items. */
    Optional<List<T>> readOrNone(ObjectStore store, String key, ReadRoom.Claim claim) throws IOException {
        try {
            return read(store, key, claim);
        } catch (MissingObjectException missing) {
            return Optional.of(List.of());
        }
    }

    private List<T> items(InputStream text, ReadRoom.Claim claim) throws IOException {
        List<T> items = new ArrayList<>();
        byte[] buffer = new byte[BUFFER_BYTES];
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
            int start = 0;
            for (int at = 0; at < count; at++) {
                if (buffer[at] == '\n') {
                    claim.take((long) HeapCost.TEXT_BYTE * (at - start));
                    line.write(buffer, start, at - start);
                    items.add(item(line, claim));
                    line.reset();
                    start = at + 1;
                }
            }
            claim.take((long) HeapCost.TEXT_BYTE * (count - start));
            line.write(buffer, start, count - start);
        }
        if (line.size() > 0) {
            items.add(item(line, claim));
        }
        return items;
    }

    /** Parses a line, and claims the item in its place. */
    private T item(ByteArrayOutputStream line, ReadRoom.Claim claim) throws IOException {
        long beforeLine = claim.bytes() - (long) HeapCost.TEXT_BYTE * line.size();
        String text = line.toString(StandardCharsets.UTF_8).strip();
        claim.take(HeapCost.ofJson(text));
        T item = parser.apply(text);
        claim.shrinkTo(beforeLine);
        claim.take(heapBytes.applyAsLong(item));
        return item;
    }
}
