package io.ottla.broker.tier.read;

import io.ottla.controller.configdef.BrokerConfigs;
import java.util.concurrent.TimeUnit;

/**
 * The limits of remote reads.
 *
 * @param cacheBytes the size of all pieces, on all shards together
 * @param idleMs the time after which an unused index leaves the cache
 * @param savedMaxMs the longest idle time for which the quota gives credit
 */
record ReadSettings(
        long cacheBytes,
        int pieceBytes,
        long idleMs,
        int pendingMax,
        int fetchWaitMs,
        long searchTimeoutMs,
        double bytesPerSecond,
        long savedMaxMs) {
    private static final int PIECE_BYTES_MAX = 8 << 20;
    private static final int PIECES_MIN = 16;

    static ReadSettings of(BrokerConfigs configs, int shards) {
        long idleMs = (Long) configs.get("remote.log.index.file.cache.ttl.ms");
        long windows = (Integer) configs.get("remote.log.manager.fetch.quota.window.num");
        long windowSeconds = (Integer) configs.get("remote.log.manager.fetch.quota.window.size.seconds");
        long cacheBytes = (Long) configs.get("remote.log.index.file.cache.total.size.bytes");
        return new ReadSettings(
                cacheBytes,
                // Large pieces save requests, but even a small cache has to serve several readers, and each shard.
                Math.clamp(cacheBytes / Math.max(PIECES_MIN, shards), 1, PIECE_BYTES_MAX),
                idleMs < 0 ? Long.MAX_VALUE : idleMs,
                (Integer) configs.get("remote.log.reader.max.pending.tasks"),
                (Integer) configs.get("remote.fetch.max.wait.ms"),
                (Long) configs.get("remote.list.offsets.request.timeout.ms"),
                ((Long) configs.get("remote.log.manager.fetch.max.bytes.per.second")).doubleValue(),
                TimeUnit.SECONDS.toMillis(Math.max(1, windows - 1) * windowSeconds));
    }
}
