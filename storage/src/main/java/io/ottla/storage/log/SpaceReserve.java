package io.ottla.storage.log;

import io.ottla.storage.disk.Disk;
import java.util.OptionalLong;

/**
 * The part of each volume that is kept free of clients' records, so that coordinators and the metadata log can still
 * write.
 *
 * @param givenBytes the configured size; empty for the default
 */
public record SpaceReserve(OptionalLong givenBytes) {
    /** The default is a 32nd of the volume, up to {@link #SHARE_BYTES_MAX}. */
    private static final int SHARE = 32;

    private static final long SHARE_BYTES_MAX = 256L << 20;

    private static final int LAST_SHARE = 4;

    public static final SpaceReserve DEFAULT = new SpaceReserve(OptionalLong.empty());

    /** The reserve of a volume with this size. */
    public long bytesOf(long totalBytes) {
        return givenBytes.orElse(Math.min(SHARE_BYTES_MAX, totalBytes / SHARE));
    }

    /**
     * The last part of the reserve, which coordinators may not fill either. It is left to the metadata log, checkpoints
     * and indexes. Its size is a quarter of the reserve, or of the default reserve if that is smaller.
     */
    public long lastBytesOf(long totalBytes) {
        return Math.min(bytesOf(totalBytes), Math.min(SHARE_BYTES_MAX, totalBytes / SHARE)) / LAST_SHARE;
    }

    /** The room that a compaction may take for the moment. It reaches into the last part, since coordinators fill the rest. */
    public long roomForCompaction(Disk.Space space) {
        return space.usableBytes() - lastBytesOf(space.totalBytes()) / LAST_SHARE;
    }
}
