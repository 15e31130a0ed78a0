package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.aged.AgedLog;
import io.ottla.testkit.aged.Content;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The logs that {@link AgedLog} writes for other tests. */
class AgedLogTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    @TempDir
    private Path logDir;

    static List<Content> contents() {
        return List.of(
                Content.events(100),
                Content.movedKeys(60),
                Content.expiredProducers(),
                Content.transactions(10),
                Content.offsets(1, 3, "t", 70));
    }

    @ParameterizedTest
    @MethodSource("contents")
    void kafkaDerivesTheSameIndexesAndEpochsFromTheBatches(Content content) throws IOException {
        AgedLog aged = new AgedLog(content, 50_000, 20_000, 7, NOW_MS, 1);
        Path folder = Files.createDirectory(logDir.resolve("t-0"));
        AgedLog.Written written = aged.writeTo((name, bytes) -> {
            if (name.endsWith(".log")) {
                Files.write(folder.resolve(name), array(bytes));
            }
        });

        try (ReferenceLog kafka = new ReferenceLog(folder, Map.of("segment.bytes", "20000"), 0, false, NOW_MS)) {
            assertThat(kafka.log().logEndOffset()).isEqualTo(written.logEndOffset());
        }

        aged.writeTo((name, bytes) -> {
            if (!name.endsWith(".snapshot")) {
                assertThat(folder.resolve(name)).hasBinaryContent(array(bytes));
            }
        });
    }

    private static byte[] array(ByteBuffer bytes) {
        byte[] array = new byte[bytes.remaining()];
        bytes.get(array);
        return array;
    }
}
