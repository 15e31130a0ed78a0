package io.ottla.bench.proc;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Gives each node the speed of a cloud's usual volume, by a {@code blkio} group of cgroup v1. For use by one thread. */
public final class DiskLimits implements Closeable {
    static final long BYTES_PER_S = 125_000_000;
    static final long OPERATIONS_PER_S = 3_000;

    private final ControlGroups groups = new ControlGroups("blkio");

    /**
     * Makes a group below that of this program, and returns the words that run a command in it.
     *
     * @param limitsWrites also limits fsync and direct I/O. The kernel's own write-back is outside the group
     * @throws IOException if the machine has no such groups, or the folder is on no disk
     */
    public List<String> add(Path folder, boolean limitsWrites) throws IOException {
        String disk = diskOf(folder);
        Path group = groups.add();
        for (String way : limitsWrites ? List.of("read", "write") : List.of("read")) {
            Files.writeString(group.resolve("blkio.throttle." + way + "_bps_device"), disk + " " + BYTES_PER_S);
            Files.writeString(group.resolve("blkio.throttle." + way + "_iops_device"), disk + " " + OPERATIONS_PER_S);
        }
        return ControlGroups.launcherOf(group);
    }

    /** The limits in words, for the results. */
    public static String describe(boolean limitsWrites) {
        return "Each node reads its disk at up to %d MB/s and %d operations/s. "
                        .formatted(BYTES_PER_S / 1_000_000, OPERATIONS_PER_S)
                + (limitsWrites
                        ? "Its fsyncs and direct writes have the same limits, but the kernel's write-back is NOT limited."
                        : "Writes are NOT limited, since cgroup v1 does not count the kernel's write-back.");
    }

    /** Returns {@code major:minor} of the whole disk, since a partition takes no limits. */
    static String diskOf(Path folder) throws IOException {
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
        groups.close();
    }
}
