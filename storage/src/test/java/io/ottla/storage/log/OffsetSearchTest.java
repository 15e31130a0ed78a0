package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests finding offsets by timestamp. */
class OffsetSearchTest {
    private final LogTestBed bed =
            LogTestBed.simulated(1).with("segment.bytes", 600).with("index.interval.bytes", 0);

    @ParameterizedTest
    @EnumSource(Compression.class)
    void findsTheRecordWithinABatch(Compression compression) {
        bed.open();
        append(compression, 100, 110, 120);
        append(compression, 130, 125, 140);
        assertThat(bed.offsetForTimestamp(0)).contains(new FoundOffset(0, 100, 0));
        assertThat(bed.offsetForTimestamp(101)).contains(new FoundOffset(1, 110, 0));
        assertThat(bed.offsetForTimestamp(121)).contains(new FoundOffset(3, 130, 0));
        assertThat(bed.offsetForTimestamp(131)).contains(new FoundOffset(5, 140, 0));
        assertThat(bed.offsetForTimestamp(141)).isEmpty();
    }

    @Test
    void findsTheFirstRecordWhenTimestampsAreNotSorted() {
        bed.open();
        append(Compression.NONE, 500);
        append(Compression.NONE, 100, 200);
        append(Compression.NONE, 500, 600);
        append(Compression.NONE, 300);
        assertThat(bed.offsetForTimestamp(150)).contains(new FoundOffset(0, 500, 0));
        assertThat(bed.offsetForTimestamp(501)).contains(new FoundOffset(4, 600, 0));
    }

    @Test
    void searchesAllSegments() {
        bed.open();
        for (int i = 0; i < 100; i++) {
            append(Compression.NONE, 1000 + i * 10L);
        }
        assertThat(bed.log.segmentCount()).isGreaterThan(5);
        for (int i = 0; i < 100; i++) {
            assertThat(bed.offsetForTimestamp(1000 + i * 10L - 9)).contains(new FoundOffset(i, 1000 + i * 10L, 0));
        }
        bed.restart();
        assertThat(bed.offsetForTimestamp(1500)).contains(new FoundOffset(50, 1500, 0));
    }

    /** A batch of a few KB can unpack to a record as large as the heap. */
    @Test
    void needsLittleMemoryForABatchThatUnpacksToALot() {
        bed.with("segment.bytes", 100_000).open();
        bed.stage(new BatchBuilder()
                .compression(Compression.ZSTD)
                .append(100, null, new byte[16 << 20])
                .append(200, null, new byte[0])
                .build());
        bed.log.write();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(bed.offsetForTimestamp(101)).contains(new FoundOffset(1, 200, 0));
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(4 << 20);
    }

    /**
     * A producer can write any maximum timestamp into the header of a compressed batch. If all its records are older,
     * a search may unpack the batch in vain.
     */
    @Test
    void pausesAfterUnpackingManyBatchesWithoutAResult() {
        bed.open();
        for (int i = 0; i < 10; i++) {
            ByteBuffer batch = new BatchBuilder()
                    .compression(Compression.ZSTD)
                    .append(100, null, new byte[1 << 20])
                    .build();
            RecordBatch.at(batch, 0).stampMaxTimestamp(TimestampType.CREATE_TIME, 900);
            bed.stage(batch);
            bed.log.write();
        }
        append(Compression.NONE, 200);
        assertThat(bed.log.search().firstAtOrAfter(150, 0)).isEqualTo(new TimestampSearch.Unfinished(4));
        assertThat(bed.log.search().firstAtOrAfter(150, 4)).isEqualTo(new TimestampSearch.Unfinished(8));
        assertThat(bed.log.search().firstAtOrAfter(150, 8))
                .isEqualTo(new TimestampSearch.Found(new FoundOffset(10, 200, 0)));
    }

    @Test
    void ignoresRecordsBeforeTheLogStart() {
        bed.open();
        append(Compression.NONE, 100, 110, 120);
        bed.log.updateHighWatermark(3);
        bed.log.advanceLogStartOffset(2);
        assertThat(bed.offsetForTimestamp(100)).contains(new FoundOffset(2, 120, 0));
    }

    @Test
    void findsTheFirstRecordWithTheLargestTimestamp() {
        bed.open();
        assertThat(bed.log.search().maxTimestamp()).isEmpty();
        append(Compression.GZIP, 100, 900, 900, 300);
        append(Compression.NONE, 900);
        for (int i = 0; i < 30; i++) {
            append(Compression.NONE, 400 + i);
        }
        assertThat(bed.log.search().maxTimestamp()).contains(new FoundOffset(1, 900, 0));
        bed.restart();
        assertThat(bed.log.search().maxTimestamp()).contains(new FoundOffset(1, 900, 0));
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
        assertThat(bed.log.search().maxTimestamp()).contains(new FoundOffset(1, 900, 0));
    }

    @Test
    void findsTheLargestTimestampAfterATruncation() {
        bed.open();
        append(Compression.NONE, 100);
        append(Compression.NONE, 50);
        append(Compression.NONE, 700);
        bed.log.truncateTo(2, bed.nowMs);
        assertThat(bed.log.search().maxTimestamp()).contains(new FoundOffset(0, 100, 0));
        assertThat(bed.offsetForTimestamp(101)).isEmpty();
        append(Compression.NONE, 80);
        assertThat(bed.log.search().maxTimestamp()).contains(new FoundOffset(0, 100, 0));
    }

    @Test
    void findsNothingInRecordsWithoutTimestamps() {
        bed.open();
        append(Compression.NONE, -1);
        assertThat(bed.offsetForTimestamp(0)).isEmpty();
        assertThat(bed.log.search().maxTimestamp()).isEmpty();
    }

    @Test
    void theResultHasTheLeaderEpoch() {
        bed.open();
        append(Compression.NONE, 100);
        bed.log.epochs().assign(4, 1);
        assertThat(bed.log.search().earliest()).isEqualTo(new FoundOffset(0, -1, 0));
        assertThat(bed.log.epochs().latest()).hasValue(4);
        assertThat(bed.log.endOffsetForEpoch(0).endOffset()).isEqualTo(1);
    }

    private void append(Compression compression, long... timestamps) {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        for (long timestamp : timestamps) {
            builder.append(timestamp, null, "value".getBytes(StandardCharsets.UTF_8));
        }
        bed.stage(builder.build());
        bed.log.write();
    }
}
