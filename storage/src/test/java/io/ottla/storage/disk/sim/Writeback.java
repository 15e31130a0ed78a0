package io.ottla.storage.disk.sim;

import io.ottla.storage.disk.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the writeback of a {@link SimulatedDisk} fail as on Linux. The pages stay readable and count as clean, so no later
 * fsync writes them. They outlast a kill, and a power failure shows zeros or the older bytes. An fsync tells each
 * descriptor that was open of the failure, once. A later descriptor is told only if no other was.
 */
public final class Writeback {
    private final Volume volume;
    private final List<Path> failing = new ArrayList<>();

    private boolean hasToldFailure;

    Writeback(Volume volume) {
        this.volume = volume;
    }

    /** Lets each fsync at or below this path drop its dirty pages, until {@link #heal} or the end of the process. */
    public void failSyncs(Path path) {
        failing.add(path);
    }

    /** Lets the kernel try to write the dirty pages at or below this path now, and fail. */
    public void failInBackground(Path path) {
        volume.filesAt(path).forEach(Inode::dropDirtyPages);
    }

    /** Lets another program take the errors at or below this path, as {@code sync FILE} does. */
    public void takeErrors(Path path) {
        volume.filesAt(path).forEach(Inode::tellFailures);
    }

    /** True if an fsync of this process has failed. */
    public boolean hasToldFailure() {
        return hasToldFailure;
    }

    /** The error of a thin volume. An I/O error would be harder to mistake for a passing one. */
    IOException tellFailure(Path path) {
        hasToldFailure = true;
        return new DiskFullException(path, null);
    }

    public void heal() {
        failing.clear();
    }

    void force(Path path, Inode inode) {
        if (failing.stream().anyMatch(path::startsWith)) {
            inode.dropDirtyPages();
        }
        inode.force();
    }
}
