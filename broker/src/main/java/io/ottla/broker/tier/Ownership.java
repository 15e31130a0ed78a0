package io.ottla.broker.tier;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.text.LogText;
import io.ottla.storage.Moment;
import io.ottla.storage.remote.Bucket;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at intervals that the bucket works and belongs to this cluster, and claims one without an owner. Owned by a
 * shard; any thread may read the result.
 */
final class Ownership {
    /** The longest pause while the bucket is unusable, so that a take-over soon has its effect. */
    private static final long RETRY_MAX_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(Ownership.class);

    private final Tiering tiering;
    private final Shard shard;
    private long dueMs = Long.MIN_VALUE;
    private boolean hasFailed;
    private volatile boolean isOurs;
    private volatile Optional<String> trouble = Optional.empty();

    Ownership(Tiering tiering, Shard shard) {
        this.tiering = tiering;
        this.shard = shard;
    }

    /** The last answer of the bucket; false before the first. */
    boolean isOurs() {
        return isOurs;
    }

    Optional<String> trouble() {
        return trouble;
    }

    void step(ShardTurn turn) {
        if (turn.steadyMs() >= dueMs) {
            dueMs = Moment.NEVER;
            String clusterId = tiering.view().image().clusterId().strip();
            tiering.run(
                    Lane.LIST,
                    shard,
                    waiting -> ownerAfterClaim(clusterId),
                    owner -> found(owner, clusterId, turn),
                    failure -> failed(failure, turn));
        }
    }

    private String ownerAfterClaim(String clusterId) throws IOException {
        Bucket bucket = tiering.bucket();
        Optional<String> owner = bucket.owner();
        if (owner.isPresent()) {
            return owner.get();
        }
        bucket.claim(clusterId);
        return bucket.owner().orElseThrow(() -> new IOException("it does not show an object that it has just taken"));
    }

    private void found(String owner, String clusterId, ShardTurn turn) {
        boolean wasWorking = isOurs && !hasFailed;
        Optional<String> before = trouble;
        isOurs = owner.equals(clusterId);
        hasFailed = false;
        trouble = isOurs ? Optional.empty() : Optional.of(belongsTo(owner));
        if (isOurs && !wasWorking) {
            LOG.info("Tiered storage uses {}", tiering.settings().store());
        } else if (!trouble.equals(before)) {
            LOG.error("{}", trouble.orElseThrow());
        }
        pause(turn);
    }

    private String belongsTo(String owner) {
        return "Tiered storage uploads and deletes nothing, since "
                + tiering.settings().store()
                + " belongs to the cluster " + LogText.printable(owner)
                + ". Give this cluster its own rsm.config.key.prefix. If the other"
                + " cluster is gone, run 'ottla restore --take-over'";
    }

    private void failed(Throwable failure, ShardTurn turn) {
        tiering.counts.failures.increment();
        trouble = Optional.of(
                "Tiered storage cannot use " + tiering.settings().store() + ": " + Attempts.reason(failure));
        if (!hasFailed) {
            LOG.error("{}. Segments stay on the disks, and the broker keeps trying", trouble.get());
        }
        hasFailed = true;
        pause(turn);
    }

    private void pause(ShardTurn turn) {
        long intervalMs = tiering.settings().intervalMs();
        dueMs = turn.steadyMs() + (trouble.isEmpty() ? intervalMs : Math.min(intervalMs, RETRY_MAX_MS));
    }
}
