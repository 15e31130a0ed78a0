package io.ottla.broker.data.share.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans the offsets 10 to 12, in each format of Kafka. */
class KeyScanTest {
    private static ByteBuffer stored(int magic, String compression) {
        SimpleRecord[] records = Stream.of("a", "b", "c")
                .map(key -> new SimpleRecord(1, key.getBytes(UTF_8), new byte[1]))
                .toArray(SimpleRecord[]::new);
        return MemoryRecords.withRecords(
                        (byte) magic, 10, Compression.of(compression).build(), records)
                .buffer();
    }

    private static List<String> keysFrom(long offset, ByteBuffer piece) {
        KeyScan scan = new KeyScan(offset, 100, 100, 1 << 20);
        scan.offer(10, 12, false);
        scan.run(piece);
        return scan.keys().records().stream()
                .map(entry ->
                        entry.offset() + (entry.key() == null ? "" : entry.key().text()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, none", "0, gzip", "1, none", "1, gzip", "2, gzip"})
    void aScanBeginsWithinABatch(int magic, String compression) {
        assertThat(keysFrom(11, stored(magic, compression))).containsExactly("11b", "12c");
    }

    @Test
    void theRecordsOfAnUnreadableLegacyMessageHaveNoKey() {
        ByteBuffer message = stored(1, "gzip");
        int firstByteOfValue = 34;
        message.put(firstByteOfValue, (byte) 0);
        CRC32 crc = new CRC32();
        crc.update(message.duplicate().position(16));
        message.putInt(12, (int) crc.getValue());

        assertThat(keysFrom(10, message)).containsExactly("10", "11", "12");
    }

    /** Such a broker admits the records, and its clients can read them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aBrokerWithoutTheLibraryOfACodecCannotTellTheKeys(int magic) throws IOException, ReflectiveOperationException {
        ByteBuffer piece = stored(magic, "lz4");
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("lz4-java")) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        try (var withoutLz4 = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Method keysFrom = withoutLz4
                    .loadClass(getClass().getName())
                    .getDeclaredMethod("keysFrom", long.class, ByteBuffer.class);
            keysFrom.setAccessible(true);

            assertThatThrownBy(() -> keysFrom.invoke(null, 10, piece)).cause().hasMessageContaining("lz4 records need");
        }
    }
}
