package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.Pack;
import io.ottla.storage.object.ObjectBody;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** Collects the batches of one pack, and puts those of each copy together. */
final class PackBuilder {
    private final int extentBytesMax;
    private final Map<Long, List<Draft>> byCopy = new LinkedHashMap<>();
    private int bytes;
    private int chunks;

    /** An extent that can still grow. */
    private static final class Draft {
        private final long fromOffset;
        private final List<byte[]> chunks = new ArrayList<>(1);
        private final CRC32 crc = new CRC32();
        private long toOffset;
        private int bytes;

        Draft(long fromOffset) {
            this.fromOffset = fromOffset;
        }
    }

    /** @param chunks by their positions */
    record Built(Pack pack, NavigableMap<Long, byte[]> chunks) implements ObjectBody {
        @Override
        public long sizeBytes() {
            return pack.bytes();
        }

        @Override
        public void read(long position, ByteBuffer target) {
            for (long at = position; target.hasRemaining(); ) {
                Map.Entry<Long, byte[]> chunk = chunks.floorEntry(at);
                int skipped = (int) (at - chunk.getKey());
                int count = Math.min(target.remaining(), chunk.getValue().length - skipped);
                target.put(chunk.getValue(), skipped, count);
                at += count;
            }
        }
    }

    PackBuilder(int extentBytesMax) {
        this.extentBytesMax = extentBytesMax;
    }

    int bytes() {
        return bytes;
    }

    int chunks() {
        return chunks;
    }

    /** Copies the batches, since a few of them would keep a whole answer in memory. */
    void add(long copy, long fromOffset, long toOffset, List<ByteBuffer> batches) {
        ByteBuffer chunk = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(batch -> chunk.put(batch.duplicate()));
        List<Draft> drafts = byCopy.computeIfAbsent(copy, first -> new ArrayList<>(1));
        if (drafts.isEmpty()
                || drafts.getLast().toOffset != fromOffset
                || drafts.getLast().bytes + chunk.capacity() > extentBytesMax) {
            drafts.add(new Draft(fromOffset));
        }
        Draft last = drafts.getLast();
        last.chunks.add(chunk.array());
        last.crc.update(chunk.array());
        last.toOffset = toOffset;
        last.bytes += chunk.capacity();
        bytes += chunk.capacity();
        chunks++;
    }

    Built build(String key) {
        List<Extent> extents = new ArrayList<>();
        NavigableMap<Long, byte[]> placed = new TreeMap<>();
        int position = 0;
        for (var ofCopy : byCopy.entrySet()) {
            for (Draft draft : ofCopy.getValue()) {
                extents.add(new Extent(
                        ofCopy.getKey(),
                        draft.fromOffset,
                        draft.toOffset,
                        position,
                        draft.bytes,
                        draft.crc.getValue()));
                for (byte[] chunk : draft.chunks) {
                    placed.put((long) position, chunk);
                    position += chunk.length;
                }
            }
        }
        return new Built(new Pack(key, bytes, extents), placed);
    }
}
