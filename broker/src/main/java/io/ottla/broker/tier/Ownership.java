package io.ottla.broker.tier;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.text.LogText;
import io.ottla.storage.Moment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Bucket;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at intervals that the bucket works and belongs to this cluster, and claims one without an owner. Owned by a
 * shard; any thread may read the result.
 *
 * <p>A broker with records in a bucket claims no empty one. That is a wrong prefix, or the mount point of a missing
 * volume, and uploads there would be out of reach once the fault is mended.
 */
final class Ownership {
    /** The longest pause while the bucket is unusable, so that a take-over soon has its effect. */
    private static final long RETRY_MAX_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(Ownership.class);

    private final Tiering tiering;
    private final List<Shard> shards;
    private long dueMs = Long.MIN_VALUE;
    private boolean hasFailed;
    private volatile boolean isOurs;
    private volatile Optional<String> trouble = Optional.empty();

    Ownership(Tiering tiering, List<Shard> shards) {
        this.tiering = tiering;
        this.shards = shards;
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
            run(
                    waiting -> tiering.bucket().owner(),
                    owner -> owner.ifPresentOrElse(id -> found(id, turn), () -> foundNone(turn)),
                    turn);
        }
    }

    private <T> void run(StoreJob<T> job, Consumer<T> done, ShardTurn turn) {
        tiering.run(Lane.LIST, shards.getFirst(), job, done, failure -> failed(failure, turn));
    }

    private void foundNone(ShardTurn turn) {
        isOurs = false;
        ClusterView view = tiering.view();
        // An active broker has opened all of its logs.
        if (view.isRegistered() && view.image().nodes().isActive(view.nodeId())) {
            findRemotePart(0, uploaded -> run(waiting -> ownerAfterClaim(uploaded), id -> found(id, turn), turn));
        } else {
            dueMs = turn.steadyMs();
        }
    }

    /** Asks the shards from {@code index} on, and calls {@code then} on the last one asked. */
    private void findRemotePart(int index, Consumer<Optional<TopicPartition>> then) {
        Shard shard = shards.get(index);
        shard.sendEvenIfFull(turn -> {
            Optional<TopicPartition> found = tiering.on(shard).anyWithRemotePart();
            if (found.isPresent() || index == shards.size() - 1) {
                then.accept(found);
            } else {
                findRemotePart(index + 1, then);
            }
        });
    }

    private String ownerAfterClaim(Optional<TopicPartition> uploaded) throws IOException {
        Bucket bucket = tiering.bucket();
        if (uploaded.isPresent() && bucket.topics().isEmpty()) {
            throw new IOException("it is empty, but " + uploaded.get() + " has uploaded records. Check the store's name"
                    + " and rsm.config.key.prefix, and that a folder is mounted. If the records are lost, move the"
                    + " log's start past them with 'ottla kafka-delete-records'");
        }
        if (bucket.owner().isEmpty()) {
            bucket.claim(tiering.clusterId());
        }
        return bucket.owner().orElseThrow(() -> new IOException("it does not show an object that it has just taken"));
    }

    private void found(String owner, ShardTurn turn) {
        boolean wasWorking = isOurs && !hasFailed;
        Optional<String> before = trouble;
        isOurs = owner.equals(tiering.clusterId());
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
