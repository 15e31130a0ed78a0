package io.ottla.broker.backup.store;

import io.ottla.broker.backup.format.Extent;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Finds the intact batches in a damaged extent. Pure. For one use. */
public final class Remains {
    /** A marker's size. It grows by the timestamp's delta when compaction sets its delete horizon. */
    private static final int MARKER_BYTES_MIN = 78;

    private static final int MARKER_BYTES_MAX = 87;

    private final Extent extent;
    private final ByteBuffer bytes;
    private final List<Stretch> stretches = new ArrayList<>();

    /** @param batches all that the offsets had. None if they had one batch that is lost, and was no marker */
    public record Stretch(long fromOffset, long toOffset, ByteBuffer batches) {}

    private Remains(Extent extent, ByteBuffer bytes) {
        this.extent = extent;
        this.bytes = bytes;
    }

    /**
     * Returns stretches in order. The offsets between them are lost, and may have had markers.
     *
     * @param bytes the extent's, or the first of them
     */
    public static List<Stretch> of(Extent extent, ByteBuffer bytes) {
        return WrongByte.mended(bytes, extent.crc())
                .filter(mended -> mended.remaining() == extent.bytes())
                .filter(new RestoredRange(0, extent.fromOffset(), extent.toOffset())::holds)
                .map(mended -> List.of(new Stretch(extent.fromOffset(), extent.toOffset(), mended)))
                .orElseGet(() -> new Remains(extent, bytes).divide());
    }

    private List<Stretch> divide() {
        int begin = 0;
        int end = 0;
        long fromOffset = extent.fromOffset();
        long nextOffset = fromOffset;
        for (RecordBatch batch : withCredibleOffsets(soundBatches())) {
            if (batch.baseOffset() < nextOffset) {
                continue;
            }
            if (batch.position() > end) {
                addIntact(fromOffset, nextOffset, begin, end);
                addLost(nextOffset, batch.baseOffset(), end, batch.position());
                begin = batch.position();
                fromOffset = batch.baseOffset();
            }
            end = batch.position() + batch.sizeInBytes();
            nextOffset = batch.nextOffset();
        }
        addIntact(fromOffset, nextOffset, begin, end);
        addLost(nextOffset, extent.toOffset(), end, extent.bytes());
        return stretches;
    }

    private void addIntact(long fromOffset, long toOffset, int begin, int end) {
        if (end > begin) {
            stretches.add(new Stretch(fromOffset, toOffset, bytes.slice(begin, end - begin)));
        }
    }

    private void addLost(long fromOffset, long toOffset, int begin, int end) {
        int size = end - begin;
        boolean isOneBatch = begin + RecordBatch.HEADER_SIZE <= bytes.limit()
                && RecordBatch.at(bytes, begin).sizeInBytes() == size;
        if (isOneBatch && (size < MARKER_BYTES_MIN || size > MARKER_BYTES_MAX)) {
            stretches.add(new Stretch(fromOffset, toOffset, bytes.slice(0, 0)));
        }
    }

    /** Tries each position, since the damage may have hit a batch's length. */
    private List<RecordBatch> soundBatches() {
        List<RecordBatch> found = new ArrayList<>();
        for (int position = 0; position + RecordBatch.HEADER_SIZE <= bytes.limit(); ) {
            RecordBatch batch = RecordBatch.at(bytes, position);
            boolean isSound = batch.magic() == RecordBatch.MAGIC
                    && batch.sizeInBytes() >= RecordBatch.HEADER_SIZE
                    && batch.sizeInBytes() <= bytes.limit() - position
                    && batch.baseOffset() >= extent.fromOffset()
                    && batch.nextOffset() > batch.baseOffset()
                    && batch.nextOffset() <= extent.toOffset()
                    && batch.isCrcValid();
            if (isSound) {
                found.add(batch);
            }
            position += isSound ? batch.sizeInBytes() : 1;
        }
        return found;
    }

    /**
     * A batch's CRC leaves out its offset, so the batch must touch a neighbour. Between the gaps of compaction, it counts
     * only if the extent's damage was found elsewhere.
     */
    private List<RecordBatch> withCredibleOffsets(List<RecordBatch> sound) {
        boolean isDamageFound =
                sound.stream().mapToInt(RecordBatch::sizeInBytes).sum() < extent.bytes();
        List<RecordBatch> credible = new ArrayList<>();
        for (int i = 0; i < sound.size(); i++) {
            RecordBatch batch = sound.get(i);
            long gapBefore = batch.baseOffset()
                    - (i == 0 ? extent.fromOffset() : sound.get(i - 1).nextOffset());
            long gapAfter = (i == sound.size() - 1
                            ? extent.toOffset()
                            : sound.get(i + 1).baseOffset())
                    - batch.nextOffset();
            if (gapBefore == 0 || gapAfter == 0 || (isDamageFound && gapBefore > 0 && gapAfter > 0)) {
                credible.add(batch);
            }
        }
        return credible;
    }
}
