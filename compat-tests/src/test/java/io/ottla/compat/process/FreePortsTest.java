package io.ottla.compat.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.JavaProgram;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the ports that {@link FreePorts} picks are free, and stay free until a broker binds them. */
class FreePortsTest {
    /** Each process has a block of 499 ports, so this picks all of them, and some twice. */
    private static final int MORE_THAN_A_BLOCK = 600;

    /** The lowest port that Linux gives to programs that ask for any free one. */
    private static final int FIRST_OF_THE_KERNEL = 32_768;

    private static final Duration PICKED_WITHIN = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    /** Picks ports in a process of its own, which keeps them until it is killed. */
    static final class PickingMain {
        private PickingMain() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            Path unfinished = Path.of(args[0] + ".new");
            Files.write(
                    unfinished,
                    FreePorts.pick(MORE_THAN_A_BLOCK).stream()
                            .map(String::valueOf)
                            .toList());
            Files.move(unfinished, Path.of(args[0]));
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @Test
    void processesPickDifferentPorts() throws IOException {
        Path picked = folder.resolve("ports");
        try (JavaProgram other =
                new JavaProgram(PickingMain.class.getName(), List.of(picked.toString()), folder.resolve("other.log"))) {
            other.start();
            Await.until(PICKED_WITHIN, () -> "the ports of a process: " + other.tail(), () -> Files.exists(picked));
            List<Integer> others =
                    Files.readAllLines(picked).stream().map(Integer::valueOf).toList();
            assertThat(FreePorts.pick(MORE_THAN_A_BLOCK)).isNotEmpty().doesNotContainAnyElementsOf(others);
        }
    }

    @Test
    void pickedPortsAreBelowThoseThatTheKernelAssigns() {
        assertThat(FreePorts.pick(MORE_THAN_A_BLOCK)).allMatch(port -> port < FIRST_OF_THE_KERNEL);
    }

    @Test
    void aPortInUseIsLeftOut() throws IOException {
        try (ServerSocket server = new ServerSocket(FreePorts.pick(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePorts.pick(MORE_THAN_A_BLOCK)).doesNotContain(server.getLocalPort());
        }
    }
}
