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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at intervals that the bucket works and belongs to this cluster, and claims one without an owner. Owned by a
 * shard; any thread may read the result.
 *
 * <p>A cluster claims one store, and then has a {@link ClusterClaim}. From then on, a store without an owner is a wrong
 * prefix, or the mount point of a missing volume. Uploads there would be out of reach once the fault is mended. A cluster
 * of an earlier release lacks that note, so a broker with records in a bucket never claims an empty one.
 */
final class Ownership {
    /** The longest pause while the bucket is unusable, so that a take-over soon has its effect. */
    private static final long RETRY_MAX_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(Ownership.class);

    private final Tiering tiering;
    private final List<Shard> shards;
    private final AtomicBoolean isDoubted = new AtomicBoolean();
    private long dueMs = Long.MIN_VALUE;
    private long failingSinceMs = Moment.NEVER;
    private long unownedSinceMs = Moment.NEVER;
    private boolean isNoteDue;
    private volatile boolean isMissing;
    private volatile boolean isOutOfReach;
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

    /** True if the cluster has claimed a store, and this broker's has no owner. */
    boolean isMissing() {
        return isMissing;
    }

    boolean isOutOfReach() {
        return isOutOfReach;
    }

    /** Brings the next check forward, unless the store is known to be missing. Safe from any thread. */
    void checkSoon() {
        isDoubted.set(!isMissing);
    }

    void step(ClusterClaim claim, ShardTurn turn) {
        if (isNoteDue && tiering.mayWrite()) {
            isNoteDue = false;
            if (!tiering.isClaimed()) {
                claim.write();
            }
        }
        if (dueMs != Moment.NEVER && (isDoubted.getAndSet(false) || turn.steadyMs() >= dueMs)) {
            dueMs = Moment.NEVER;
            run(waiting -> owner(), owner -> owner.ifPresentOrElse(id -> found(id, turn), () -> foundNone(turn)), turn);
        }
    }

    /** Empty if the store may be claimed. Reads the note first, since that is written after the owner. */
    private Optional<String> owner() throws IOException {
        boolean isClaimed = tiering.isClaimed();
        Optional<String> owner = tiering.bucket().owner();
        if (isClaimed && owner.isEmpty()) {
            throw new MissingStoreException();
        }
        return owner;
    }

    private <T> void run(StoreJob<T> job, Consumer<T> done, ShardTurn turn) {
        tiering.run(Lane.LIST, shards.getFirst(), job, done, failure -> failed(failure, turn));
    }

    private void foundNone(ShardTurn turn) {
        isOurs = false;
        if (isMissing) {
            // The operator has deleted the note.
            endFailure();
        }
        ClusterView view = tiering.view();
        // An active broker has opened all of its logs.
        if (view.isRegistered() && view.image().nodes().isActive(view.nodeId()) && isTurnToClaim(view, turn)) {
            findRemotePart(0, uploaded -> run(waiting -> ownerAfterClaim(uploaded), id -> found(id, turn), turn));
        } else {
            dueMs = turn.steadyMs();
        }
    }

    /** The broker with the lowest id has an interval's start, so that brokers with different stores do not each claim theirs. */
    private boolean isTurnToClaim(ClusterView view, ShardTurn turn) {
        unownedSinceMs = Math.min(unownedSinceMs, turn.steadyMs());
        return view.image().nodes().brokers().keySet().stream().noneMatch(id -> id < view.nodeId())
                || turn.steadyMs() - unownedSinceMs >= tiering.settings().intervalMs();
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
                    + " and rsm.config.key.prefix, and that a folder is mounted");
        }
        if (owner().isEmpty()) {
            bucket.claim(tiering.clusterId());
        }
        return bucket.owner().orElseThrow(() -> new IOException("it does not show an object that it has just taken"));
    }

    private void found(String owner, ShardTurn turn) {
        boolean wasWorking = isOurs && failingSinceMs == Moment.NEVER;
        Optional<String> before = trouble;
        isOurs = owner.equals(tiering.clusterId());
        isNoteDue = isOurs && !tiering.isClaimed();
        endFailure();
        unownedSinceMs = Moment.NEVER;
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
                + " cluster is gone, run 'ottla remote restore --take-over' with a broker's --config";
    }

    private void failed(Throwable failure, ShardTurn turn) {
        tiering.counts.failures.increment();
        trouble = Optional.of(
                "Tiered storage cannot use " + tiering.settings().store() + ": " + Attempts.reason(failure));
        boolean isNewlyMissing = failure instanceof MissingStoreException && !isMissing;
        if (failingSinceMs == Moment.NEVER || isNewlyMissing) {
            LOG.error("{}. Segments stay on the disks, and the broker keeps trying", trouble.get());
        }
        if (isNewlyMissing) {
            isOurs = false;
            isMissing = true;
        }
        failingSinceMs = Math.min(failingSinceMs, turn.steadyMs());
        isOutOfReach = isMissing
                || turn.steadyMs() - failingSinceMs >= tiering.settings().intervalMs();
        pause(turn);
    }

    private void endFailure() {
        isMissing = false;
        isOutOfReach = false;
        failingSinceMs = Moment.NEVER;
    }

    private void pause(ShardTurn turn) {
        long intervalMs = tiering.settings().intervalMs();
        dueMs = turn.steadyMs() + (trouble.isEmpty() ? intervalMs : Math.min(intervalMs, RETRY_MAX_MS));
    }
}
