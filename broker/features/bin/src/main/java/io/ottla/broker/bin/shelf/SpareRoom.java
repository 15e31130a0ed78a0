package io.ottla.broker.bin.shelf;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.SpaceReserve;

/**
 * Tells how much of a volume the bin may take. While a tenth of the volume is free, it may take any amount. Below that, it
 * gets half of the free space, and so shrinks as the disk fills. Both count only the space above a margin, which lies
 * well above the reserve at which records are refused.
 */
record SpareRoom(SpaceReserve reserve) {
    private static final int SHARE = 10;
    private static final long MARGIN_BYTES_MAX = 1L << 30;

    long bytesMax(Disk.Space space) {
        long share = space.totalBytes() / SHARE;
        long free = space.usableBytes() - reserve.bytesOf(space.totalBytes()) - Math.min(share, MARGIN_BYTES_MAX);
        return free >= share ? Long.MAX_VALUE : Math.max(0, free / 2);
    }
}
