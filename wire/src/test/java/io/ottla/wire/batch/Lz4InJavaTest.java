package io.ottla.wire.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Outside the system class loader, lz4-java uses no native code. That is usual for an embedded broker. */
class Lz4InJavaTest {
    @Test
    void theBytesOfAnEarlierBatchDoNotHideDamage() throws IOException, ReflectiveOperationException {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            IntSupplier wrongVerdicts = (IntSupplier) loader.loadClass(WrongVerdicts.class.getName())
                    .getDeclaredConstructor()
                    .newInstance();
            assertThat(wrongVerdicts.getAsInt()).isZero();
        }
    }

    /** Zeroes each byte of a batch, and checks the result after the sound batch. Runs in the test's class loader. */
    public static final class WrongVerdicts implements IntSupplier {
        private static final long NOW = 1_700_000_000_000L;

        @Override
        public int getAsInt() {
            // The library copies eight bytes at a time, so only some sizes leave all earlier bytes in place.
            return IntStream.range(16, 24).map(WrongVerdicts::countFor).sum();
        }

        private static int countFor(int valueBytes) {
            BatchBuilder builder = new BatchBuilder().compression(Compression.LZ4);
            // The four bytes between two values repeat, and so become a match.
            for (int i = 0; i < 5; i++) {
                byte[] value = new byte[valueBytes];
                new Random(i).nextBytes(value);
                builder.append(NOW, null, value);
            }
            // Zeros make the block worth its compression.
            ByteBuffer sound = builder.append(NOW, null, new byte[100]).build();
            int wrong = 0;
            for (int at = RecordBatch.HEADER_SIZE; at < sound.limit(); at++) {
                ByteBuffer damaged = ByteBuffer.allocate(sound.limit()).put(0, sound, 0, sound.limit());
                RecordBatch.at(damaged.put(at, (byte) 0), 0).stampCrc();
                wrong += isAdmitted(direct(sound)) && isAdmitted(direct(damaged)) == isAdmitted(damaged) ? 0 : 1;
            }
            return wrong;
        }

        private static ByteBuffer direct(ByteBuffer batch) {
            return ByteBuffer.allocateDirect(batch.limit()).put(0, batch, 0, batch.limit());
        }

        private static boolean isAdmitted(ByteBuffer batch) {
            return BatchAdmission.decide(batch, 13, BatchRules.DEFAULTS, NOW) instanceof Admission.Admitted;
        }
    }
}
