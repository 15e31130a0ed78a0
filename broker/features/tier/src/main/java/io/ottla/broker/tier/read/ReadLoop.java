package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.tier.Lane;
import io.ottla.broker.tier.ShardTier;
import io.ottla.broker.tier.StoreJob;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Runs the downloads of one shard, and wakes its readers after each, and at each tick. Owned by the shard. */
final class ReadLoop {
    /** The time for which a failure answers all readers, before one of them tries again. */
    static final long FAILURE_MS = 1_000;

    private static final long TICK_MS = 200;

    final TierReads reads;
    final Shard shard;
    final ColdReadGate coldReads;
    final ProgressWaits waits;
    final LogEnvironment environment;
    final ShardTurn turn;
    private final List<Expiring> stores = new ArrayList<>();
    private final Set<TopicPartition> awaited = new LinkedHashSet<>();
    private final List<Runnable> retries = new ArrayList<>();
    private boolean isTicking;
    private boolean isStopped;

    /** Holds values for a time. */
    interface Expiring {
        /** Drops the old values, and tells if any are left. */
        boolean expire();
    }

    ReadLoop(TierReads reads, ShardWiring wiring, ShardTurn turn) {
        this.reads = reads;
        this.shard = wiring.shard();
        this.coldReads = wiring.coldReads();
        this.waits = wiring.waits();
        this.environment = wiring.environment();
        this.turn = turn;
    }

    void add(Expiring store) {
        stores.add(store);
    }

    /** Returns the answer to a question. If it is not ready, the partition's parked requests are woken later. */
    <T> Arrival<T> ask(Partition partition, Supplier<Arrival<T>> question) {
        Arrival<T> answer = isStopped ? Arrival.failed() : question.get();
        if (!answer.isReady()) {
            awaited.add(partition.name());
        }
        keepTicking();
        return answer;
    }

    void whenChanged(Runnable retry) {
        retries.add(retry);
        keepTicking();
    }

    /** Runs a job that reads a segment. {@code then} gets its result or its failure. */
    <T> void download(
            Partition partition,
            RemoteSegment segment,
            StoreJob<T> job,
            BiConsumer<Arrival<T>, Optional<Throwable>> then) {
        reads.tiering.run(
                Lane.READ,
                shard,
                job,
                value -> {
                    then.accept(Arrival.of(value), Optional.empty());
                    wake();
                },
                failure -> {
                    then.accept(Arrival.failed(), Optional.of(failure));
                    failed(partition, segment, failure);
                    wake();
                });
    }

    void failed(Partition partition, RemoteSegment segment, Throwable failure) {
        boolean isDeleted =
                !partition.isOnline() || segment.nextOffset() <= partition.log().logStartOffset();
        if (!isDeleted) {
            report(partition, failure instanceof IOException refused ? RefusalReason.of(refused) : failure.toString());
            if (failure instanceof MissingObjectException) {
                // Another segment may have the records by now.
                tier().list(partition, listing -> wake());
            }
        }
    }

    void report(Partition partition, String reason) {
        reads.failures.increment();
        reads.tiering.warn("Consumers cannot read remote records of " + partition + ": " + reason);
    }

    ShardTier tier() {
        return reads.tiering.on(shard);
    }

    void wake() {
        awaited.forEach(name -> waits.changed(name, turn));
        awaited.clear();
        retries.forEach(retry -> shard.sendEvenIfFull(later -> retry.run()));
        retries.clear();
    }

    boolean isStopped() {
        return isStopped;
    }

    void stop() {
        isStopped = true;
        tick();
    }

    private void keepTicking() {
        if (!isTicking) {
            isTicking = true;
            turn.timers().at(turn.nowMs() + TICK_MS, nowMs -> {
                isTicking = false;
                tick();
            });
        }
    }

    private void tick() {
        for (Expiring store : stores) {
            if (store.expire()) {
                keepTicking();
            }
        }
        wake();
    }
}
