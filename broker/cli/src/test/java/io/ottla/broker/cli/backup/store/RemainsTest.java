package io.ottla.broker.cli.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damages an extent at each position, and checks what is found in it. */
class RemainsTest {
    private static final int BATCHES = 5;
    private static final int MARKER = 2;

    private final List<ByteBuffer> batches = new ArrayList<>();
    private final ByteBuffer intact = ByteBuffer.allocate(1_000);

    /** @param step the distance between offsets. Above 1, the log is compacted */
    @ParameterizedTest
    @CsvSource({"1, 1, 0", "9, 1, 0", "1, 3, 2", "1, 50, 2", "9, 50, 2"})
    void foundBatchesAreUnchangedAndNoMarkerIsLostUnnoticed(int step, int wrongBytes, int lostMax) {
        for (int i = 0; i < BATCHES; i++) {
            ByteBuffer batch = i == MARKER
                    ? new TransactionMarker(true, 0).batch(1, (short) 0, 0)
                    : new BatchBuilder()
                            .append(i, null, ByteBuffer.allocate(30))
                            .build();
            RecordBatch.at(batch, 0).stampBaseOffset((long) i * step);
            batches.add(batch);
            intact.put(batch.duplicate());
        }
        var extent =
                new Extent(0, 0, (BATCHES - 1L) * step + 1, 0, intact.flip().limit(), Extent.crcOf(intact));

        for (int position = 0; position + wrongBytes <= extent.bytes(); position++) {
            byte[] damaged = Arrays.copyOf(intact.array(), extent.bytes());
            for (int i = position; i < position + wrongBytes; i++) {
                damaged[i] ^= 3;
            }
            List<String> found = new ArrayList<>();
            for (Remains.Stretch stretch : Remains.of(extent, ByteBuffer.wrap(damaged))) {
                for (BatchCursor cursor = new BatchCursor(stretch.batches()); cursor.advance(); ) {
                    found.add(identity(cursor.batch().bytes()));
                }
                if (stretch.fromOffset() <= (long) MARKER * step && stretch.toOffset() > (long) MARKER * step) {
                    assertThat(found).as("at %d", position).contains(identity(batches.get(MARKER)));
                }
            }
            assertThat(found)
                    .as("at %d", position)
                    .isSubsetOf(batches.stream().map(RemainsTest::identity).toList())
                    .hasSizeGreaterThanOrEqualTo(BATCHES - lostMax);
        }
    }

    private Extent extentOf(ByteBuffer... values) {
        for (ByteBuffer value : values) {
            ByteBuffer batch =
                    new BatchBuilder().append(batches.size(), null, value).build();
            RecordBatch.at(batch, 0).stampBaseOffset(batches.size());
            batches.add(batch);
            intact.put(batch.duplicate());
        }
        return new Extent(0, 0, values.length, 0, intact.flip().limit(), Extent.crcOf(intact));
    }

    private List<String> foundAfterZeroing(Extent extent, int from, int to) {
        byte[] damaged = Arrays.copyOf(intact.array(), extent.bytes());
        Arrays.fill(damaged, from, to, (byte) 0);
        List<String> found = new ArrayList<>();
        for (Remains.Stretch stretch : Remains.of(extent, ByteBuffer.wrap(damaged))) {
            for (BatchCursor cursor = new BatchCursor(stretch.batches()); cursor.advance(); ) {
                found.add(identity(cursor.batch().bytes()));
            }
        }
        return found;
    }

    @Test
    void zerosGiveNoBatchAnotherOffset() {
        Extent extent = extentOf(ByteBuffer.allocate(1), ByteBuffer.allocate(2), ByteBuffer.allocate(3));

        for (int zeros = 1; zeros < extent.bytes(); zeros++) {
            assertThat(foundAfterZeroing(extent, 0, zeros))
                    .as("%d zeros", zeros)
                    .isSubsetOf(batches.stream().map(RemainsTest::identity).toList());
        }
    }

    @Test
    void aBatchWithinTheValueOfADamagedRecordIsNotRestored() {
        ByteBuffer inner =
                new BatchBuilder().append(7, null, ByteBuffer.allocate(7)).build();
        Extent extent = extentOf(inner, ByteBuffer.allocate(2));

        assertThat(foundAfterZeroing(extent, 43, 50)).containsExactly(identity(batches.getLast()));
    }

    @Test
    void zerosInTheHighBytesOfAnOffsetAreNoticed() {
        int bytes = extentOf(ByteBuffer.allocate(1), ByteBuffer.allocate(1), ByteBuffer.allocate(1))
                .bytes();
        RecordBatch.at(intact, bytes / 3).stampBaseOffset(300);
        RecordBatch.at(intact, 2 * bytes / 3).stampBaseOffset(301);
        var extent = new Extent(0, 0, 302, 0, bytes, Extent.crcOf(intact));

        assertThat(foundAfterZeroing(extent, 0, bytes / 3 + 7))
                .singleElement()
                .asString()
                .startsWith("301:");
    }

    private static String identity(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        return batch.baseOffset() + ":" + batch.crc() + ":" + batch.isCrcValid();
    }
}
