package io.ottla.broker.cli.backup.store;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    static List<Stretch> of(Extent extent, ByteBuffer bytes) {
        Remains remains = new Remains(extent, bytes);
        return remains.mended().orElseGet(() -> remains.divide(remains.credibleBatches()));
    }

    /** Like {@link #of}, where bytes may be lacking anywhere. Batches of another log may then have moved into the extent. */
    static List<Stretch> ofShortPack(Extent extent, ByteBuffer bytes) {
        Remains remains = new Remains(extent, bytes);
        return remains.mended().orElseGet(() -> remains.divide(remains.inPlace(remains.credibleBatches())));
    }

    private Optional<List<Stretch>> mended() {
        return WrongByte.mended(bytes, extent.crc())
                .filter(mended -> mended.remaining() == extent.bytes())
                .filter(new RestoredRange(0, extent.fromOffset(), extent.toOffset())::holds)
                .map(mended -> List.of(new Stretch(extent.fromOffset(), extent.toOffset(), mended)));
    }

    private List<Stretch> divide(List<RecordBatch> credible) {
        int begin = 0;
        int end = 0;
        long fromOffset = extent.fromOffset();
        long nextOffset = fromOffset;
        for (RecordBatch batch : credible) {
            if (batch.baseOffset() < nextOffset) {
                continue;
            }
            if (batch.position() > end) {
                addIntact(fromOffset, nextOffset, begin, end);
                addLost(nextOffset, batch.baseOffset(), end, batch.position());
                begin = batch.position();
                fromOffset = batch.baseOffset();
            }
            end = endOf(batch);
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

        if (declaredEnd(begin) == end && (size < MARKER_BYTES_MIN || size > MARKER_BYTES_MAX)) {
            stretches.add(new Stretch(fromOffset, toOffset, bytes.slice(0, 0)));
        }
    }

    /** The end of a damaged batch by its own length; -1 if its header is cut. */
    private int declaredEnd(int position) {
        return position + RecordBatch.HEADER_SIZE <= bytes.limit() ? endOf(RecordBatch.at(bytes, position)) : -1;
    }

    private static int endOf(RecordBatch batch) {
        return batch.position() + batch.sizeInBytes();
    }

    private boolean fillExtent(List<RecordBatch> batches) {
        return batches.stream().mapToInt(RecordBatch::sizeInBytes).sum() == extent.bytes();
    }

    /** Returns none if nothing explains the extent's wrong CRC, not even a leader epoch. The batches are then another log's. */
    private List<RecordBatch> credibleBatches() {
        List<RecordBatch> found = withCredibleOffsets(withoutEmbedded(soundBatches()));
        long epochs =
                found.stream().map(RecordBatch::partitionLeaderEpoch).distinct().count();
        return fillExtent(found) && epochs == 1 ? List.of() : found;
    }

    /** Returns all batches if the last one shows that nothing has moved, and else those before the first damage. */
    private List<RecordBatch> inPlace(List<RecordBatch> batches) {
        if (!batches.isEmpty()
                && endOf(batches.getLast()) == extent.bytes()
                && batches.getLast().nextOffset() == extent.toOffset()) {
            return batches;
        }
        int count = 0;
        for (int end = 0; count < batches.size() && batches.get(count).position() == end; count++) {
            end = endOf(batches.get(count));
        }
        return batches.subList(0, count);
    }

    /** Drops the batches that lie within a damaged one. A record's value may itself be a batch. */
    private List<RecordBatch> withoutEmbedded(List<RecordBatch> sound) {
        Set<Integer> endsOfDamage = new HashSet<>(List.of(extent.bytes()));
        sound.forEach(batch -> endsOfDamage.add(batch.position()));
        sound.forEach(batch -> endsOfDamage.remove(endOf(batch)));
        List<RecordBatch> outer = new ArrayList<>();
        for (RecordBatch batch : sound) {
            int enclosingEnd = declaredEnd(outer.isEmpty() ? 0 : endOf(outer.getLast()));
            if (enclosingEnd <= batch.position() || !endsOfDamage.contains(enclosingEnd)) {
                outer.add(batch);
            }
        }
        return outer;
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
        boolean isDamageFound = !fillExtent(sound);
        List<RecordBatch> credible = new ArrayList<>();
        for (int i = 0; i < sound.size(); i++) {
            RecordBatch batch = sound.get(i);
            long gapBefore = batch.baseOffset()
                    - (i == 0 ? extent.fromOffset() : sound.get(i - 1).nextOffset());
            long gapAfter = (i == sound.size() - 1
                            ? extent.toOffset()
                            : sound.get(i + 1).baseOffset())
                    - batch.nextOffset();
            int lostBefore = batch.position() - (i == 0 ? 0 : endOf(sound.get(i - 1)));
            int lostAfter =
                    (i == sound.size() - 1 ? extent.bytes() : sound.get(i + 1).position()) - endOf(batch);
            boolean touches = (gapBefore == 0 && lostBefore == 0) || (gapAfter == 0 && lostAfter == 0);

            if (touches || (isDamageFound && gapBefore > 0 && gapAfter > 0 && !mayBeZeroed(batch, gapAfter))) {
                credible.add(batch);
            }
        }
        return credible;
    }

    /** True if zeros before a batch may have wiped the high bytes of its offset. Other damage leaves no likely offset. */
    private boolean mayBeZeroed(RecordBatch batch, long gapAfter) {
        int zeroBytes = Long.numberOfLeadingZeros(batch.baseOffset()) / Byte.SIZE;
        return batch.position() >= Long.BYTES
                && bytes.getLong(batch.position() - Long.BYTES) == 0
                && zeroBytes > Long.numberOfLeadingZeros(batch.baseOffset() + gapAfter) / Byte.SIZE;
    }
}
