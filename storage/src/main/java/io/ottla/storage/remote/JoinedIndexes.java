package io.ottla.storage.remote;

import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ReadRoom;
import io.ottla.wire.io.Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The object {@code .indexes}. A manifest has no field for checksums, but Aiven's plug-in reads only the ranges that
 * it names. So the checksums lie between them. The plug-in's own uploads have none, and begin with the first file.
 *
 * <pre>
 *   CRC-32C of the manifest
 *   CRC-32C of the file, and the file      for each {@link IndexKind}
 * </pre>
 */
public final class JoinedIndexes {
    private static final int CRC_BYTES = Integer.BYTES;

    private JoinedIndexes() {}

    /** The places that these files get. All kinds must be there. */
    public static Map<IndexKind, RemoteSegment.Place> placesOf(Map<IndexKind, ByteBuffer> files) {
        Map<IndexKind, RemoteSegment.Place> places = new EnumMap<>(IndexKind.class);
        int position = CRC_BYTES;
        for (IndexKind kind : IndexKind.values()) {
            int sizeBytes = files.get(kind).remaining();
            boolean isAbsent = kind == IndexKind.TRANSACTION && sizeBytes == 0;
            places.put(
                    kind,
                    isAbsent ? RemoteSegment.Place.NONE : new RemoteSegment.Place(position + CRC_BYTES, sizeBytes));
            position += CRC_BYTES + sizeBytes;
        }
        return places;
    }

    static long sizeBytes(RemoteSegment segment) {
        return segment.indexes().values().stream()
                        .mapToLong(RemoteSegment.Place::sizeBytes)
                        .sum()
                + (hasChecksums(segment) ? CRC_BYTES * (1L + IndexKind.values().length) : 0);
    }

    static ObjectBody join(RemoteSegment segment, byte[] manifest, Map<IndexKind, ByteBuffer> files) {
        ByteBuffer joined = Bytes.allocate(Math.toIntExact(sizeBytes(segment))).putInt(crc(ByteBuffer.wrap(manifest)));
        for (IndexKind kind : IndexKind.values()) {
            joined.putInt(crc(files.get(kind))).put(files.get(kind).duplicate());
        }
        return ObjectBody.of(joined);
    }

    /** Downloads one file. Empty if its checksum is wrong. */
    static Optional<ByteBuffer> read(Bucket bucket, RemoteSegment segment, IndexKind kind) throws IOException {
        RemoteSegment.Place place = segment.indexes().get(kind);
        if (place.sizeBytes() == 0) {
            return Optional.of(ByteBuffer.allocate(0));
        }
        try (ReadRoom.Claim claim = bucket.room().forObject(bucket.keys().indexes(segment))) {
            claim.take(HeapCost.of(kind, place.sizeBytes()));
            if (!hasChecksums(segment)) {
                return Optional.of(download(bucket, segment, place.position(), place.sizeBytes()));
            }
            ByteBuffer bytes = download(bucket, segment, place.position() - CRC_BYTES, CRC_BYTES + place.sizeBytes());
            ByteBuffer file = bytes.slice(CRC_BYTES, place.sizeBytes());
            return bytes.getInt() == crc(file) ? Optional.of(file) : Optional.empty();
        }
    }

    /** True if the object has another checksum than that of this manifest. */
    static boolean contradicts(Bucket bucket, RemoteSegment segment, byte[] manifest) throws IOException {
        return hasChecksums(segment)
                && download(bucket, segment, 0, CRC_BYTES).getInt() != crc(ByteBuffer.wrap(manifest));
    }

    /** If damage changes the answer, the object's size no longer fits the manifest. */
    private static boolean hasChecksums(RemoteSegment segment) {
        return segment.indexes().get(IndexKind.OFFSET).position() > 0;
    }

    private static ByteBuffer download(Bucket bucket, RemoteSegment segment, int position, int sizeBytes)
            throws IOException {
        String key = bucket.keys().indexes(segment);
        ByteBuffer content = ByteBuffer.allocate(sizeBytes);
        try (ReadableByteChannel source = bucket.store().get(key, position, sizeBytes)) {
            while (content.hasRemaining()) {
                if (source.read(content) < 0) {
                    throw new EOFException("the object " + key + " has arrived incomplete");
                }
            }
        }
        return content.flip();
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
