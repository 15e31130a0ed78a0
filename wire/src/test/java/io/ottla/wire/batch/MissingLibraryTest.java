package io.ottla.wire.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.batch.BatchRules.Unpack;
import io.ottla.wire.io.MalformedMessage;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a broker that lacks the lz4 library, or cannot load the native code of a codec. */
class MissingLibraryTest {
    private static final String HINT = "lz4 records need at.yawk.lz4:lz4-java on the broker's class path";
    private static final String SNAPPY_FALLBACK = "org.xerial.snappy.purejava";

    @Test
    void lz4BatchesThatMustBeUnpackedOrPackedAreRefusedWithTheRemedy()
            throws IOException, ReflectiveOperationException {
        try (URLClassLoader withoutLz4 =
                new URLClassLoader(classPathWithoutLz4(), ClassLoader.getPlatformClassLoader())) {
            assertThat(decisions(withoutLz4).apply(packed(Compression.LZ4)))
                    .containsExactly(
                            "stored as it came: admitted",
                            "sampled: admitted",
                            "unpacked: UNSUPPORTED_COMPRESSION_TYPE " + HINT,
                            "packed: UNSUPPORTED_COMPRESSION_TYPE " + HINT,
                            "read from a log: " + HINT);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SNAPPY", "ZSTD"})
    void batchesThatNeedUnloadableNativeCodeAreRefusedWithTheRemedy(Compression compression)
            throws IOException, ReflectiveOperationException {
        // The application of an embedded broker may have a snappy-java without a fallback.
        System.setProperty(SNAPPY_FALLBACK, "false");
        try (URLClassLoader withoutNativeCode = withoutNativeCode()) {
            List<String> decisions = decisions(withoutNativeCode).apply(packed(compression));

            assertThat(decisions).startsWith("stored as it came: admitted", "sampled: admitted");
            assertThat(decisions.subList(2, decisions.size()))
                    .allSatisfy(decision -> assertThat(decision)
                            .contains(
                                    "cannot load the native code for " + compression.configName(), "-Djava.io.tmpdir"));
        } finally {
            System.clearProperty(SNAPPY_FALLBACK);
        }
    }

    @Test
    void snappyWorksWithoutItsNativeCode() throws IOException, ReflectiveOperationException {
        try (URLClassLoader withoutNativeCode = withoutNativeCode()) {
            assertThat(decisions(withoutNativeCode).apply(packed(Compression.SNAPPY)))
                    .contains("unpacked: admitted", "packed: admitted", "read from a log: records");
        }
    }

    private static URLClassLoader withoutNativeCode() throws IOException {
        return new URLClassLoader(classPathWithoutLz4(), ClassLoader.getPlatformClassLoader()) {
            @Override
            public URL findResource(String name) {
                return name.matches(".*\\.(so|dylib|dll)") ? null : super.findResource(name);
            }
        };
    }

    private static byte[] packed(Compression compression) {
        ByteBuffer batch = Decisions.batch(compression);
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        return bytes;
    }

    @SuppressWarnings("unchecked")
    private static Function<byte[], List<String>> decisions(ClassLoader loader) throws ReflectiveOperationException {
        return (Function<byte[], List<String>>) loader.loadClass(Decisions.class.getName())
                .getDeclaredConstructor()
                .newInstance();
    }

    private static URL[] classPathWithoutLz4() throws IOException {
        String[] entries = System.getProperty("java.class.path").split(File.pathSeparator);
        assertThat(entries).anyMatch(MissingLibraryTest::isLz4);
        Stream.Builder<URL> others = Stream.builder();
        for (String entry : entries) {
            if (!isLz4(entry)) {
                others.add(Path.of(entry).toUri().toURL());
            }
        }
        return others.build().toArray(URL[]::new);
    }

    private static boolean isLz4(String entry) {
        return Path.of(entry).getFileName().toString().startsWith("lz4-java");
    }

    /** Tries a compressed batch, and a plain one that a topic compresses alike. Runs in the test's class loader. */
    public static final class Decisions implements Function<byte[], List<String>> {
        private static final long NOW = 1_700_000_000_000L;
        private static final int PRODUCE_VERSION = 9;
        private static final int LARGE = 1_000_000;

        static ByteBuffer batch(Compression compression) {
            byte[] text = {1, 2, 3};
            return new BatchBuilder()
                    .compression(compression)
                    .append(NOW, text, text)
                    .build();
        }

        @Override
        public List<String> apply(byte[] packed) {
            Optional<Compression> compression =
                    Compression.forId(RecordBatch.at(ByteBuffer.wrap(packed), 0).compressionId());
            return List.of(
                    "stored as it came: " + decide(ByteBuffer.wrap(packed), Unpack.IF_NEEDED, Optional.empty()),
                    "sampled: " + decide(ByteBuffer.wrap(packed), Unpack.IF_POSSIBLE, Optional.empty()),
                    "unpacked: " + decide(ByteBuffer.wrap(packed), Unpack.ALWAYS, Optional.empty()),
                    "packed: " + decide(batch(Compression.NONE), Unpack.IF_NEEDED, compression),
                    "read from a log: " + read(ByteBuffer.wrap(packed)));
        }

        private static String decide(ByteBuffer batch, Unpack when, Optional<Compression> stored) {
            BatchRules rules = new BatchRules(
                    LARGE,
                    false,
                    new BatchRules.Timestamps(TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE),
                    stored.map(compression -> new BatchRules.Packing(compression, compression.defaultLevel())),
                    new BatchRules.Unpacking(LARGE, LARGE, BatchRules.ANY_RECORD_BYTES, when));
            ByteBuffer direct =
                    ByteBuffer.allocateDirect(batch.remaining()).put(batch).flip();
            return BatchAdmission.decide(direct, PRODUCE_VERSION, rules, NOW) instanceof Admission.Refused refused
                    ? refused.error() + " " + refused.reason()
                    : "admitted";
        }

        private static String read(ByteBuffer batch) {
            try (RecordReader records = RecordReader.open(RecordBatch.at(batch, 0), LARGE)) {
                return records.hasNext() ? "records" : "nothing";
            } catch (MalformedMessage e) {
                return e.getMessage();
            }
        }
    }
}
