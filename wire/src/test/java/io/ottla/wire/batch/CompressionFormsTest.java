package io.ottla.wire.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import com.sun.management.ThreadMXBean;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchRules.Unpack;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

/** Tries forms of compressed records that Java's producer never writes, but other libraries may. */
class CompressionFormsTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final BatchRules RULES = BatchRules.DEFAULTS.unpacking(Unpack.ALWAYS);
    private static final byte[] RECORDS =
            ReferenceBatches.bytes(RecordBatch.at(sound(Compression.NONE), 0).records());

    private static final int ZSTD_BLOCK_HEADER_SIZE = 3;

    /** LZ4 and zstd share this frame, which has no content. */
    private static final byte[] SKIPPABLE = hex("502a4d180100000007");

    record Form(String name, ByteBuffer batch) {
        Admission decide(BatchRules rules) {
            return BatchAdmission.decide(batch, 13, rules, NOW);
        }
    }

    static List<Form> forms() throws IOException {
        List<Form> forms = new ArrayList<>();
        for (Compression each : List.of(Compression.GZIP, Compression.SNAPPY, Compression.LZ4, Compression.ZSTD)) {
            byte[] whole = packed(each, RECORDS);
            byte[] empty = packed(each, new byte[0]);
            byte[] rest = packed(each, Arrays.copyOfRange(RECORDS, 50, RECORDS.length));
            forms.add(form("two frames", each, packed(each, Arrays.copyOf(RECORDS, 50)), rest));
            forms.add(form("empty frame first", each, empty, whole));
            forms.add(form("empty frame last", each, whole, empty));
            forms.add(form("skippable frame first", each, SKIPPABLE, whole));
            forms.add(form("padded", each, whole, new byte[2]));
            byte[][] many = new byte[50_000][];
            Arrays.fill(many, empty);
            many[many.length - 1] = whole;
            forms.add(form("many empty frames", each, many));
        }
        byte[] snappyHeader = packed(Compression.SNAPPY, new byte[0]);
        forms.add(form("no framing", Compression.SNAPPY, Snappy.compress(RECORDS)));
        forms.add(form("false size of a chunk", Compression.SNAPPY, snappyHeader, hex("040000000102")));
        forms.add(form("false size in a chunk", Compression.SNAPPY, snappyHeader, hex("00000006808080200001")));
        forms.add(form("false size without framing", Compression.SNAPPY, hex("808080200001")));
        forms.add(form("content size", Compression.ZSTD, Zstd.compress(RECORDS)));
        forms.add(oneRawBlockOfZstd("sound block", "a0", 100_000));
        forms.add(oneRawBlockOfZstd("block above 128 KiB", "a0", 200_000));
        forms.add(oneRawBlockOfZstd("window of 1 GiB", "80a0", 100_000));
        forms.add(oneRawBlockOfZstd("block above its window of 64 KiB", "8030", 100_000));
        for (Bits option : List.of(Bits.CONTENT_CHECKSUM, Bits.BLOCK_CHECKSUM, Bits.CONTENT_SIZE)) {
            forms.add(form("blocks of 4 MB, " + option, Compression.LZ4, lz4(option)));
        }
        return forms;
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aFormIsAdmittedIfJavasConsumerReadsIt(Form form) {
        assertThat(form.decide(RULES) instanceof Admission.Admitted)
                .as(form.name())
                .isEqualTo(isReadByJava(form.batch()));
        assertThat(new Form(form.name(), ReferenceBatches.direct(form.batch())).decide(RULES))
                .as("%s, in direct memory", form.name())
                .hasSameClassAs(form.decide(RULES));
    }

    @ParameterizedTest
    @EnumSource(names = {"CONTENT_CHECKSUM", "BLOCK_CHECKSUM", "CONTENT_SIZE"})
    void eachByteOfAnLz4FrameWithAnOptionIsCheckedAsInAStream(Bits option) throws IOException {
        byte[] sound = lz4(option);
        assertThat(isUnpackedAtOnce(form("sound", Compression.LZ4, sound))).isTrue();
        for (int position = 0; position < sound.length; position++) {
            byte[] damaged = sound.clone();
            damaged[position] ^= 1;
            Form form = form("damaged at " + position, Compression.LZ4, damaged);
            assertThat(new Form(form.name(), ReferenceBatches.direct(form.batch())).decide(RULES))
                    .as(form.name())
                    .hasSameClassAs(form.decide(RULES));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY"})
    void twoFramesAreRebuiltAsOneForLibrdkafka(Compression compression) throws IOException {
        byte[] first = packed(compression, Arrays.copyOf(RECORDS, 50));
        byte[] second = packed(compression, Arrays.copyOfRange(RECORDS, 50, RECORDS.length));
        assertThat(form("two frames", compression, first, second).decide(RULES))
                .isInstanceOfSatisfying(
                        Admission.Admitted.class,
                        admitted -> assertThat(admitted.batch().records())
                                .isEqualTo(RecordBatch.at(sound(compression), 0).records()));
    }

    @Test
    void aRebuildKeepsAHeaderNameThatIsNotUtf8() {
        // One record without key and value. Its header has the name FF, and the size -2 for null.
        Form irregular = form("null header", Compression.NONE, hex("1200000001010202ff03"));

        assertThat(irregular.decide(RULES))
                .isInstanceOfSatisfying(
                        Admission.Admitted.class,
                        admitted -> assertThat(
                                        ReferenceBatches.bytes(admitted.batch().records()))
                                .isEqualTo(hex("1200000001010202ff01")));
    }

    /** A batch on the heap is read as a stream, like one that is too large for an {@link UnpackSpace}. */
    @ParameterizedTest
    @EnumSource
    void aUsualBatchIsNotRebuilt(Compression compression) {
        for (ByteBuffer batch : List.of(sound(compression), ReferenceBatches.direct(sound(compression)))) {
            assertThat(new Form("usual", batch).decide(RULES))
                    .isInstanceOfSatisfying(
                            Admission.Admitted.class,
                            admitted -> assertThat(admitted.repacked()).isFalse());
        }
    }

    @Test
    void theFormsOfLibrdkafkaAreUnpackedAtOnce() throws IOException {
        assertThat(isUnpackedAtOnce(form("no framing", Compression.SNAPPY, Snappy.compress(RECORDS))))
                .isTrue();
        assertThat(isUnpackedAtOnce(form("content size", Compression.ZSTD, Zstd.compress(RECORDS))))
                .isTrue();
    }

    /** After an empty last block, zstd-jni 1.5 does not compare the sizes. An embedded broker may get that version. */
    @ParameterizedTest
    @ValueSource(strings = {"8058", "a0"})
    void aFrameOfZstdThatExceedsItsStatedSizeIsRefusedAfterALargerFrame(String descriptors) {
        ByteBuffer large =
                new BatchBuilder().append(NOW, null, new byte[200_000]).build();
        byte[] records = ReferenceBatches.bytes(RecordBatch.at(large, 0).records());
        int firstBytes = 100_000;
        Form form = form(
                "false content size",
                Compression.ZSTD,
                hex("28b52ffd" + descriptors),
                littleEndian(140_000, Integer.BYTES),
                littleEndian(firstBytes << 3, ZSTD_BLOCK_HEADER_SIZE),
                Arrays.copyOf(records, firstBytes),
                littleEndian((records.length - firstBytes) << 3, ZSTD_BLOCK_HEADER_SIZE),
                Arrays.copyOfRange(records, firstBytes, records.length),
                littleEndian(1, ZSTD_BLOCK_HEADER_SIZE));
        assertThat(isReadByJava(form.batch())).isFalse();

        assertThat(new Form("with a large window", ReferenceBatches.direct(sound(Compression.ZSTD))).decide(RULES))
                .isInstanceOf(Admission.Admitted.class);
        assertThat(new Form(form.name(), ReferenceBatches.direct(form.batch())).decide(RULES))
                .isInstanceOf(Admission.Refused.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {255, 256, 65_791, 65_792})
    void eachWidthOfZstdsContentSizeIsUnpackedAtOnce(int size) {
        Form form = form("content size", Compression.ZSTD, Zstd.compress(new byte[size]));
        try (UnpackSpace space = UnpackSpace.take()) {
            assertThat(space.unpack(RecordBatch.at(ReferenceBatches.direct(form.batch()), 0), size))
                    .isEqualTo(ByteBuffer.allocate(size));
        }
    }

    private static byte[] littleEndian(int value, int bytes) {
        ByteBuffer number = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return Arrays.copyOf(number.putInt(value).array(), bytes);
    }

    private static boolean isUnpackedAtOnce(Form form) {
        try (UnpackSpace space = UnpackSpace.take()) {
            RecordBatch batch = RecordBatch.at(ReferenceBatches.direct(form.batch()), 0);
            return ByteBuffer.wrap(RECORDS).equals(space.unpack(batch, RECORDS.length));
        }
    }

    @ParameterizedTest
    @CsvSource({"IF_POSSIBLE, false", "IF_POSSIBLE, true", "ALWAYS, false", "ALWAYS, true"})
    void aBlockOfSnappyThatIsTooLargeForTheHeapStaysPacked(Unpack when, boolean isFramed) throws IOException {
        int blockBytes = 16 << 20;
        byte[] block = Snappy.compress(new byte[blockBytes]);
        byte[] empty = packed(Compression.SNAPPY, new byte[0]);
        byte[] size = ByteBuffer.allocate(Integer.BYTES).putInt(block.length).array();
        Form form = isFramed
                ? form("framed", Compression.SNAPPY, packed(Compression.SNAPPY, RECORDS), empty, size, block)
                : form("bare", Compression.SNAPPY, block);
        BatchRules smallHeap = new BatchRules(
                RULES.batchBytesMax(),
                false,
                RULES.timestamps(),
                RULES.packing(),
                new BatchRules.Unpacking(RULES.unpacking().bytesMax(), 3 << 20, BatchRules.ANY_RECORD_BYTES, when));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        Admission admission = form.decide(smallHeap);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(blockBytes);
        assertThat(admission instanceof Admission.Refused refused ? refused.error() : ErrorCode.NONE)
                .isEqualTo(when == Unpack.ALWAYS ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.NONE);
    }

    /** @param descriptors the bytes between the frame's magic and its content size, in hex */
    private static Form oneRawBlockOfZstd(String name, String descriptors, int valueBytes) {
        ByteBuffer batch =
                new BatchBuilder().append(NOW, null, new byte[valueBytes]).build();
        byte[] records = ReferenceBatches.bytes(RecordBatch.at(batch, 0).records());
        byte[] contentSize = littleEndian(records.length, Integer.BYTES);
        byte[] lastBlock = littleEndian(records.length << 3 | 1, ZSTD_BLOCK_HEADER_SIZE);
        return form(name, Compression.ZSTD, hex("28b52ffd" + descriptors), contentSize, lastBlock, records);
    }

    private static boolean isReadByJava(ByteBuffer batch) {
        try {
            ReferenceBatches.read(batch);
            return true;
        } catch (KafkaException | StackOverflowError e) {
            return false;
        }
    }

    private static Form form(String name, Compression compression, byte[]... parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(ReferenceBatches.bytes(sound(compression)), 0, RecordBatch.HEADER_SIZE);
        Arrays.stream(parts).forEach(bytes::writeBytes);
        ByteBuffer batch =
                ByteBuffer.wrap(bytes.toByteArray()).putInt(Long.BYTES, bytes.size() - Long.BYTES - Integer.BYTES);
        RecordBatch.at(batch, 0).stampCrc();
        return new Form(compression + ", " + name, batch);
    }

    private static ByteBuffer sound(Compression compression) {
        return new BatchBuilder()
                .compression(compression)
                .append(NOW, null, "some value ".repeat(20).getBytes(UTF_8))
                .build();
    }

    private static byte[] packed(Compression compression, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = compression.codec().pack(bytes, compression.defaultLevel())) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] lz4(Bits option) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out =
                new LZ4FrameOutputStream(bytes, BLOCKSIZE.SIZE_4MB, RECORDS.length, Bits.BLOCK_INDEPENDENCE, option)) {
            out.write(RECORDS);
        }
        return bytes.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
