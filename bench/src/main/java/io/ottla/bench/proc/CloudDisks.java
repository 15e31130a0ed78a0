package io.ottla.bench.proc;

import io.ottla.testkit.SmallDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Slows the writes to a benchmark's own loop devices to those of a cloud's usual volume. Unlike {@link DiskLimits}, the
 * limits hold for the kernel's writeback too, since they are set in the root group. For use by one thread.
 */
public final class CloudDisks implements Closeable {
    private static final Path ROOT_GROUP = Path.of("/sys/fs/cgroup/blkio");
    private static final int WRITES_COLUMN = 4;

    private final List<String> devices = new ArrayList<>();

    /** @throws IOException without root or cgroup v1 */
    public void add(SmallDisk disk) throws IOException {
        String device = DiskLimits.diskOf(disk.folder());
        devices.add(device);
        limit(device, DiskLimits.BYTES_PER_S, DiskLimits.OPERATIONS_PER_S);
    }

    /** A limit of 0 removes the rule. */
    private static void limit(String device, long bytesPerSecond, long requestsPerSecond) throws IOException {
        Files.writeString(ROOT_GROUP.resolve("blkio.throttle.write_bps_device"), device + " " + bytesPerSecond);
        Files.writeString(ROOT_GROUP.resolve("blkio.throttle.write_iops_device"), device + " " + requestsPerSecond);
    }

    /** The write requests that all disks have completed so far. */
    public long writeRequests() throws IOException {
        long requests = 0;
        for (String device : devices) {
            String counters = Files.readString(Path.of("/sys/dev/block", device, "stat"));
            requests += Long.parseLong(counters.strip().split(" +", -1)[WRITES_COLUMN]);
        }
        return requests;
    }

    /** Lifts the limits. Call it before the disks are unmounted, since the next user of a loop device would inherit them. */
    @Override
    public void close() throws IOException {
        while (!devices.isEmpty()) {
            limit(devices.removeLast(), 0, 0);
        }
    }
}
