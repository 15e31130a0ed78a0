package io.ottla.bench.proc;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives each node the speed of a cloud's usual volume, by a {@code blkio} group of cgroup v1. For use by one thread. */
public final class DiskLimits implements Closeable {
    private static final long BYTES_PER_S = 125_000_000;
    private static final long OPERATIONS_PER_S = 3_000;
    private static final String CONTROLLER = ":blkio:";

    private final List<Path> groups = new ArrayList<>();

    /**
     * Makes a group below that of this program, and returns the words that run a command in it.
     *
     * @param limitsWrites also limits fsync and direct I/O. The kernel's own write-back is outside the group
     * @throws IOException if the machine has no such groups, or the folder is on no disk
     */
    public List<String> add(Path folder, boolean limitsWrites) throws IOException {
        String disk = diskOf(folder);
        Path group = Files.createTempDirectory(ownGroup(), "ottla-bench");
        groups.add(group);
        for (String way : limitsWrites ? List.of("read", "write") : List.of("read")) {
            Files.writeString(group.resolve("blkio.throttle." + way + "_bps_device"), disk + " " + BYTES_PER_S);
            Files.writeString(group.resolve("blkio.throttle." + way + "_iops_device"), disk + " " + OPERATIONS_PER_S);
        }
        return List.of(
                "sh",
                "-c",
                "echo $$ > \"$0\" && exec \"$@\"",
                group.resolve("cgroup.procs").toString());
    }

    /** The limits in words, for the results. */
    public static String describe(boolean limitsWrites) {
        return "Each node reads its disk at up to %d MB/s and %d operations/s. "
                        .formatted(BYTES_PER_S / 1_000_000, OPERATIONS_PER_S)
                + (limitsWrites
                        ? "Its fsyncs and direct writes have the same limits, but the kernel's write-back is NOT limited."
                        : "Writes are NOT limited, since cgroup v1 does not count the kernel's write-back.");
    }

    private static Path ownGroup() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(CONTROLLER))
                .map(line ->
                        Path.of("/sys/fs/cgroup/blkio", line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length())))
                .findFirst()
                .orElseThrow(() -> new IOException("this machine has no blkio of cgroup v1"));
    }

    /** Returns {@code major:minor} of the whole disk, since a partition takes no limits. */
    private static String diskOf(Path folder) throws IOException {
        long number = (Long) Files.getAttribute(folder, "unix:dev");
        long major = (number >> 8) & 0xfff;
        long minor = (number & 0xff) | ((number >> 12) & 0xfff00);
        Path device = Path.of("/sys/dev/block", major + ":" + minor).toRealPath();
        Path disk = Files.exists(device.resolve("partition")) ? device.getParent() : device;
        return Files.readString(disk.resolve("dev")).strip();
    }

    /** Removes the groups, whose processes must have ended. */
    @Override
    public void close() throws IOException {
        while (!groups.isEmpty()) {
            Files.delete(groups.removeLast());
        }
    }
}
