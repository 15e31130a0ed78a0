package io.ottla.bench.jmh;

import com.github.luben.zstd.ZstdDecompressCtx;
import io.ottla.bench.load.Payload;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchAdmission;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures all checks of a produced batch before it goes to its partition. For comparison, {@link #crcAlone} measures
 * only the check of the CRC, and {@link #decompressAlone} only the library's fastest call for the same bytes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class BatchCheckBenchmark {
    private static final int PRODUCE_VERSION = 13;
    private static final int RECORD_BYTES = 1_000;
    private static final int LZ4_HEADER_SIZE = 7;
    private static final long NOW_MS = 1_700_000_000_000L;

    @Param({"NONE", "LZ4", "ZSTD"})
    private Compression compression;

    @Param({"1", "16", "128"})
    private int records;

    private final ByteBuffer unpacked = ByteBuffer.allocateDirect(1 << 20);
    private final LZ4SafeDecompressor lz4 = LZ4Factory.fastestInstance().safeDecompressor();
    private final ZstdDecompressCtx zstd = new ZstdDecompressCtx();
    private ByteBuffer batch;

    @Setup
    public void build() {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        Payload.values(records, RECORD_BYTES).forEach(value -> builder.append(NOW_MS, null, value));
        ByteBuffer built = builder.build();
        // A direct buffer, as batches from the socket are.
        batch = ByteBuffer.allocateDirect(built.remaining()).put(built).flip();
    }

    @Benchmark
    public Admission decide() {
        return BatchAdmission.decide(batch, PRODUCE_VERSION, BatchRules.DEFAULTS, NOW_MS);
    }

    @Benchmark
    public boolean crcAlone() {
        return RecordBatch.at(batch, 0).isCrcValid();
    }

    @Benchmark
    public int decompressAlone() {
        int at = RecordBatch.HEADER_SIZE;
        return switch (compression) {
            case NONE -> 0;
            case LZ4 -> decompressLz4Blocks(at + LZ4_HEADER_SIZE);
            case ZSTD -> zstd.decompressDirectByteBuffer(unpacked, 0, unpacked.limit(), batch, at, batch.limit() - at);
            case GZIP, SNAPPY -> throw new IllegalArgumentException("this step knows only lz4 and zstd");
        };
    }

    /** Each block follows its size, which is negative if the block is not compressed. The last four bytes end the frame. */
    private int decompressLz4Blocks(int from) {
        int size = 0;
        for (int at = from + Integer.BYTES; at < batch.limit(); ) {
            int length = Integer.reverseBytes(batch.getInt(at - Integer.BYTES));
            size += length < 0 ? 0 : lz4.decompress(batch, at, length, unpacked, size, unpacked.limit() - size);
            at += (length & Integer.MAX_VALUE) + Integer.BYTES;
        }
        return size;
    }
}
