package io.ottla.broker.backup.store;

import io.ottla.broker.backup.format.Extent;
import io.ottla.broker.backup.format.Pack;
import io.ottla.storage.object.MissingObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The bytes of some extents of a pack.
 *
 * @param intact the extents whose checksums are right, in order
 * @param damage names the object if any extent is left out
 */
public record PackContent(Map<Extent, ByteBuffer> intact, Optional<String> damage) {
    /** Java reads a file through a native buffer of the same size, and keeps that. */
    private static final int READ_BYTES_MAX = 256 << 10;

    /** Reads from the first to the last of {@link Pack#extents}, in one request. */
    public static PackContent read(BackupStore store, Pack pack) throws IOException, InterruptedException {
        ByteBuffer span = ByteBuffer.allocate(pack.extents().getLast().endPosition()
                - pack.extents().getFirst().position());
        for (int reads = 1; ; reads++) {
            PackContent content = store.job().ask(() -> readOnce(store, pack, span.clear()));
            if (content.damage.isEmpty() || reads == BackupStore.READS_MAX) {
                return content;
            }
        }
    }

    private static PackContent readOnce(BackupStore store, Pack pack, ByteBuffer span) throws IOException {
        int first = pack.extents().getFirst().position();
        try (ReadableByteChannel channel = store.objects().get(store.prefix() + pack.key(), first, span.capacity())) {
            for (int count = 0; count >= 0 && span.position() < span.capacity(); ) {
                count = channel.read(span.limit(Math.min(span.capacity(), span.position() + READ_BYTES_MAX)));
            }
        } catch (MissingObjectException missing) {
            return new PackContent(Map.of(), Optional.of(store.missing(pack.key())));
        }
        Map<Extent, ByteBuffer> intact = new LinkedHashMap<>();
        Optional<String> flaw = Optional.empty();
        for (Extent extent : pack.extents()) {
            if (extent.endPosition() - first > span.position()) {
                flaw = Optional.of("it is cut");
                break;
            }
            ByteBuffer bytes = span.slice(extent.position() - first, extent.bytes());
            if (Extent.crcOf(bytes) == extent.crc()) {
                intact.put(extent, bytes);
            } else {
                flaw = Optional.of("the checksum of its bytes from " + extent.position() + " on is wrong");
            }
        }
        return new PackContent(intact, flaw.map(how -> store.damaged(pack.key(), how)));
    }
}
