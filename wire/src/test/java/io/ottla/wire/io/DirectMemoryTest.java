package io.ottla.wire.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large buffers that are garbage are freed in time. Each test has a JVM whose heap is too idle for a collection. */
@Tag("full")
@Timeout(120)
class DirectMemoryTest {
    /** Allocates and drops buffers, given their size in MiB and their number. Prints the most MiB that were in use. */
    static final class Garbage {
        private Garbage() {}

        public static void main(String[] args) {
            BufferPoolMXBean pool = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(each -> each.getName().equals("direct"))
                    .findFirst()
                    .orElseThrow();
            long peakBytes = 0;
            for (int i = 0; i < Integer.parseInt(args[1]); i++) {
                Bytes.allocate(Integer.parseInt(args[0]) << 20).putInt(i);
                peakBytes = Math.max(peakBytes, pool.getMemoryUsed());
            }
            System.out.print(peakBytes >> 20);
        }
    }

    private static int peakMib(String option, int bufferMib, int buffers) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms256m", "-Xmx256m", option));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Garbage.class.getName()));
        command.addAll(List.of(Integer.toString(bufferMib), Integer.toString(buffers)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return Integer.parseInt(output.lines().toList().getLast());
    }

    @Test
    void garbageIsFreedAlthoughExplicitCollectionsAreOff() throws Exception {
        assertThat(peakMib("-XX:+DisableExplicitGC", 2, 200)).isLessThan(200);
    }

    @Test
    void garbageStaysWithinTheRoomThatAContainerHas() throws Exception {
        assertThat(peakMib("-Dottla.memory.limit=" + (512 << 20), 2, 200)).isLessThan(200);
    }

    @Test
    void garbageIsFreedLongBeforeTheLimitOfJava() throws Exception {
        assertThat(peakMib("-XX:MaxDirectMemorySize=1g", 2, 300)).isLessThan(400);
    }

    @Test
    void oneBufferMayExceedThatRoom() throws Exception {
        assertThat(peakMib("-Dottla.memory.limit=" + (256 << 20), 150, 2)).isEqualTo(150);
    }
}
