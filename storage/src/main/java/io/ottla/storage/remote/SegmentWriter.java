package io.ottla.storage.remote;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the three objects of one segment, in the order of the methods. For use by one thread. */
public final class SegmentWriter implements AutoCloseable {
    private final ObjectStore store;
    private final String stem;
    private boolean mayHaveManifest;

    public SegmentWriter(Bucket bucket, RemotePartition partition, long baseOffset, Uuid id) {
        store = bucket.store();
        stem = bucket.keys().stem(partition, baseOffset, id);
    }

    public void putLog(ObjectBody batches) throws IOException {
        store.put(stem + RemoteKeys.LOG, batches);
    }

    /** @param segment has the {@linkplain JoinedIndexes#placesOf places} of the files */
    public void putIndexes(RemoteSegment segment, Map<IndexKind, ByteBuffer> files) throws IOException {
        store.put(stem + RemoteKeys.INDEXES, JoinedIndexes.join(segment, manifestOf(segment), files));
    }

    /** Checks that the store has both objects in full, and writes the manifest. */
    public void complete(RemoteSegment segment) throws IOException {
        Map<String, Long> sizes =
                store.list(stem).stream().collect(Collectors.toMap(StoredObject::key, StoredObject::sizeBytes));
        if (sizes.getOrDefault(stem + RemoteKeys.LOG, -1L) != segment.sizeBytes()
                || sizes.getOrDefault(stem + RemoteKeys.INDEXES, -1L) != segment.indexesBytes()) {
            throw new IOException("the store has taken the objects of " + stem + ", but does not list them in full");
        }
        mayHaveManifest = true;
        store.put(stem + RemoteKeys.MANIFEST, ObjectBody.of(manifestOf(segment)));
    }

    private static byte[] manifestOf(RemoteSegment segment) {
        return Manifest.format(segment).getBytes(StandardCharsets.UTF_8);
    }

    /** Removes an incomplete upload. Even a manifest whose put has failed may arrive, and another leader may rely on it. */
    @Override
    public void close() throws IOException {
        if (!mayHaveManifest) {
            store.delete(stem + RemoteKeys.LOG);
            store.delete(stem + RemoteKeys.INDEXES);
        }
    }
}
