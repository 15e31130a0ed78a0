package io.ottla.wire.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Records of one batch without compression, from which smaller batches are made by copying bytes. Immutable. */
public final class UnpackedBatch {
    private final byte[] bytes;
    private final long[] offsets;
    /** The place of each record in {@link #bytes}, and then the end of the last. */
    private final int[] positions;

    private UnpackedBatch(byte[] bytes, long[] offsets, int[] positions) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.positions = positions;
    }

    /** @param records some of the batch's, in their order; at least one */
    public static UnpackedBatch of(RecordBatch batch, List<BatchRecord> records) {
        BatchBuilder builder = BatchBuilder.inPlaceOf(batch, batch.sizeInBytes())
                .compression(Compression.NONE)
                .copyHeaders();
        long[] offsets = new long[records.size()];
        int[] positions = new int[records.size() + 1];
        for (int index = 0; index < offsets.length; index++) {
            offsets[index] = records.get(index).offset();
            positions[index] = builder.unpackedSizeInBytes();
            builder.append(records.get(index));
        }
        positions[offsets.length] = builder.unpackedSizeInBytes();
        byte[] bytes = new byte[builder.unpackedSizeInBytes()];
        builder.build().get(bytes);
        return new UnpackedBatch(bytes, offsets, positions);
    }

    public long firstOffset() {
        return offsets[0];
    }

    public long lastOffset() {
        return offsets[offsets.length - 1];
    }

    /** The size of a batch with all the records. */
    public int sizeInBytes() {
        return bytes.length;
    }

    public long heapBytes() {
        return bytes.length + (long) offsets.length * (Long.BYTES + Integer.BYTES);
    }

    /**
     * Builds a batch with the records at these offsets. Its header covers only the offsets up to the last of them.
     *
     * @param wanted ascending offsets. The buffer is empty if none of them has a record
     */
    public ByteBuffer with(long[] wanted) {
        int[] indexes = Arrays.stream(wanted)
                .mapToInt(offset -> Arrays.binarySearch(offsets, offset))
                .filter(index -> index >= 0)
                .toArray();
        if (indexes.length == 0) {
            return ByteBuffer.allocate(0);
        }
        int size = RecordBatch.HEADER_SIZE
                + Arrays.stream(indexes).map(this::sizeOf).sum();
        ByteBuffer small = ByteBuffer.allocate(size).put(bytes, 0, RecordBatch.HEADER_SIZE);
        for (int index : indexes) {
            small.put(bytes, positions[index], sizeOf(index));
        }
        RecordBatch batch = RecordBatch.at(small.flip(), 0);
        small.putInt(RecordBatch.LENGTH, size - RecordBatch.LENGTH_PREFIX_SIZE)
                .putInt(RecordBatch.LAST_OFFSET_DELTA, (int)
                        (offsets[indexes[indexes.length - 1]] - batch.baseOffset()))
                .putInt(RecordBatch.RECORD_COUNT, indexes.length);
        batch.stampCrc();
        return small;
    }

    private int sizeOf(int index) {
        return positions[index + 1] - positions[index];
    }
}
