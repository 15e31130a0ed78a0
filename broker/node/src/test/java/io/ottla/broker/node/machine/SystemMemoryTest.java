package io.ottla.broker.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the estimate of the page cache, with and without the memory limits of a container. */
class SystemMemoryTest {
    private static final long GIB = 1L << 30;

    /** Stands for {@code /sys/fs/cgroup}, where Linux shows the limits of control groups. */
    @TempDir
    private Path trees;

    @Test
    void halfOfTheMachinesMemoryIsForThePageCache() {
        assertThat(forPageCache("max")).isEqualTo(8 * GIB);
    }

    @Test
    void inAContainerHalfOfItsLimitIsForThePageCache() {
        assertThat(forPageCache("2147483648")).isEqualTo(GIB);
    }

    @Test
    void aLimitAboveTheMachinesMemoryIsIgnored() {
        assertThat(forPageCache("9223372036854771712")).isEqualTo(8 * GIB);
    }

    @Test
    void theLimitsOfParentGroupsHoldToo() throws IOException {
        limit("system.slice/ottla.service/memory.max", "max");
        limit("system.slice/memory.max", "2147483648");
        limit("user.slice/memory.max", "1024");
        assertThat(limits("0::/system.slice/ottla.service")).containsExactly("max", "2147483648");
    }

    @Test
    void theLowerOfTheHighAndTheMaximalLimitHolds() throws IOException {
        limit("ottla.service/memory.max", "8589934592");
        limit("ottla.service/memory.high", "2147483648");
        assertThat(SystemMemory.forPageCache(Stream.empty(), limits("0::/ottla.service").stream()))
                .isEqualTo(GIB);
    }

    @Test
    void theProcessHasTheLowestMaximalLimit() throws IOException {
        limit("a/b/memory.max", "3000");
        limit("a/b/memory.high", "1000");
        limit("a/memory.max", "2000");
        limit("memory.max", "max");
        limit("memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(SystemMemory.processLimit(Stream.of("0::/a/b"), trees)).hasValue(2000);
        assertThat(SystemMemory.processLimit(Stream.of("0::/", "4:memory:/"), trees))
                .isEmpty();
    }

    @Test
    void version1OfControlGroupsHasAHierarchyForMemory() throws IOException {
        limit("memory/docker/4f/memory.limit_in_bytes", "1073741824");
        limit("memory/memory.limit_in_bytes", "9223372036854771712");
        limit("cpu/docker/4f/memory.limit_in_bytes", "1");
        assertThat(limits("12:cpu,cpuacct:/docker/4f", "7:memory:/docker/4f", "1:name=systemd:/docker/4f"))
                .containsExactly("1073741824", "9223372036854771712");
    }

    /** In a container, {@code /proc/self/cgroup} may name folders that exist only on the host. */
    @Test
    void aPathOutsideOfTheContainerStandsForTheTopGroup() throws IOException {
        limit("memory.max", "4096");
        assertThat(limits("0::/")).containsExactly("4096");
        assertThat(limits("0::/../../machine.slice/libpod-4f.scope")).containsExactly("4096");
        assertThat(limits("0::/docker/4f")).containsExactly("4096");
    }

    private void limit(String file, String limit) throws IOException {
        Path path = trees.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, limit + "\n");
    }

    private List<String> limits(String... groups) {
        return SystemMemory.limits(Stream.of(groups), trees).toList();
    }

    @Test
    void anUnknownMemoryCountsAsThatOfASmallMachine() {
        assertThat(SystemMemory.forPageCache(Stream.empty(), Stream.empty())).isEqualTo(2 * GIB);
    }

    private static long forPageCache(String containersLimit) {
        return SystemMemory.forPageCache(
                Stream.of("MemTotal:       16777216 kB", "MemFree:         1234 kB"), Stream.of(containersLimit));
    }
}
