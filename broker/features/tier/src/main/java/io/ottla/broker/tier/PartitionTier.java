package io.ottla.broker.tier;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.budget.Account;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.segment.CorruptLogException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One term of a partition: its listing, and the jobs of its {@link Duty}. They run one at a time, so no listing misses
 * this broker's own change. A failed job may have had an effect, and so is followed by a listing. Owned by the shard.
 */
final class PartitionTier {
    /** The least pause between the listings that readers ask for. */
    private static final long LIST_PAUSE_MS = 500;

    final Term term;
    final Shard shard;
    final PartitionFailures failures;
    final Burst burst;
    final RetentionSteps retention;
    final Partition partition;
    final ShardTurn turn;
    final Attempts attempts;

    private final Role role;
    private final Account account;
    private final Optional<Duty> duty;
    private final List<Consumer<Optional<RemoteListing>>> askers = new ArrayList<>();
    private Optional<RemoteListing> listing = Optional.empty();
    private long askableMs = Long.MIN_VALUE;
    private long outdatedMs = Long.MIN_VALUE;
    private int highestEpoch;
    private boolean isBusy;

    private enum Role {
        UPLOADS,
        DROPS,
        READS,
        NONE;

        static Role of(Partition partition) {
            boolean leads = partition.leadership().leads();
            if (partition.settings().isTiered()) {
                return leads ? UPLOADS : READS;
            }
            return leads && partition.settings().log().tier().deletesOnDisable() ? DROPS : NONE;
        }
    }

    PartitionTier(Tiering tiering, ShardWiring wiring, Partition partition, ShardTurn turn) {
        this.shard = wiring.shard();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.retention = wiring.retention();
        this.partition = partition;
        this.turn = turn;
        var name = new RemotePartition(
                partition.name().topic(), partition.topicId(), partition.name().partition());
        term = new Term(tiering, name, partition.leadership().epoch(), new CompletableFuture<>());
        attempts = new Attempts(tiering);
        account = tiering.openAccount();
        role = Role.of(partition);
        duty = switch (role) {
            case UPLOADS -> Optional.of(new Uploader(this));
            case DROPS -> Optional.of(new Dropper(this));
            case READS, NONE -> Optional.empty();
        };
    }

    static boolean hasDuty(Partition partition) {
        Role role = Role.of(partition);
        return role == Role.UPLOADS || role == Role.DROPS;
    }

    boolean isOf(Partition current) {
        return current == partition && current.leadership().epoch() == term.leaderEpoch() && Role.of(current) == role;
    }

    Optional<RemoteListing> listing() {
        return listing;
    }

    Optional<TierSnapshot.Led> figures() {
        return duty.flatMap(Duty::figures);
    }

    void list(Consumer<Optional<RemoteListing>> asker) {
        askers.add(asker);
        step();
    }

    void end() {
        term.end().complete(null);
        account.set(0);
        answer(askers.size(), Optional.empty());
    }

    void step() {
        if (!term.end().isDone()) {
            failures.guarded(partition, turn, () -> {
                duty.ifPresent(Duty::observe);
                if (!isBusy) {
                    beginNext();
                }
            });
        }
    }

    private void beginNext() {
        boolean isDutyDue = duty.isPresent() && attempts.isDue(turn);
        if ((!askers.isEmpty() && turn.steadyMs() >= askableMs) || (isDutyDue && turn.steadyMs() >= outdatedMs)) {
            beginListing();
        } else if (isDutyDue && term.tiering().mayWrite()) {
            if (highestEpoch > term.leaderEpoch()) {
                fail(
                        "change",
                        "the bucket knows the later leader epoch " + highestEpoch
                                + ". If this lasts, check that no copy of this cluster uses the bucket");
            } else {
                duty.get().work(listing.orElseThrow());
            }
        }
    }

    private void beginListing() {
        RemoteCatalog known = listing.map(RemoteListing::catalog).orElse(RemoteCatalog.EMPTY);
        int earlyAskers = askers.size();
        submit(
                Lane.LIST,
                waiting -> term.bucket().list(term.name(), known),
                found -> {
                    // A later asker may know of a later change, unless it just waits for the first listing.
                    answer(listing.isEmpty() ? askers.size() : earlyAskers, Optional.of(found));
                    keep(found);
                    outdatedMs = turn.steadyMs() + term.tiering().settings().surveyIntervalMs();
                    if (duty.isEmpty()) {
                        attempts.succeeded();
                    }
                },
                failure -> {
                    answer(askers.size(), Optional.empty());
                    fail("list", Attempts.reason(failure));
                });
    }

    private void keep(RemoteListing latest) {
        listing = Optional.of(latest);
        highestEpoch = latest.highestEpoch();
        account.setStored(latest.heapBytes());
    }

    /** Answers by messages, so that the duty has applied the listing's start to the log before. */
    private void answer(int count, Optional<RemoteListing> result) {
        List<Consumer<Optional<RemoteListing>>> served = askers.subList(0, count);
        for (Consumer<Optional<RemoteListing>> asker : served) {
            shard.sendEvenIfFull(later -> asker.accept(term.end().isDone() ? Optional.empty() : result));
        }
        served.clear();
        askableMs = turn.steadyMs() + LIST_PAUSE_MS;
    }

    /**
     * Begins a job of the duty. The job returns the listing with its changes.
     *
     * @param verb what the job does to the segments, for the message if it fails
     */
    void run(Lane lane, String verb, StoreJob<RemoteListing> job, Consumer<RemoteListing> then) {
        RemoteListing before = listing.orElseThrow();
        submit(
                lane,
                waiting -> {
                    term.checkStore(before);
                    return job.run(waiting);
                },
                changed -> {
                    keep(changed);
                    attempts.succeeded();
                    then.accept(changed);
                },
                failure -> {
                    fail(verb, Attempts.reason(failure));
                    if (failure instanceof CorruptLogException corrupt) {
                        failures.damaged(partition, corrupt.damage(), turn);
                    }
                });
    }

    /** Makes a listing the next job. */
    void listAgain() {
        outdatedMs = Long.MIN_VALUE;
    }

    /** Pauses the duty, which then goes on with a new listing. */
    void fail(String verb, String reason) {
        listAgain();
        attempts.failed("Tiered storage cannot " + verb + " the segments of " + term.name() + ": " + reason, turn);
    }

    private void submit(
            Lane lane, StoreJob<RemoteListing> job, Consumer<RemoteListing> done, Consumer<Throwable> failed) {
        isBusy = true;
        StoreJob<RemoteListing> checked = waiting -> {
            term.check();
            term.tiering().checkPresent();
            RemoteListing result = job.run(waiting);
            // A folder that was unmounted meanwhile takes writes, and lists them.
            term.tiering().checkPresent();
            return result;
        };
        term.tiering().run(lane, shard, checked, result -> ended(done, result), failure -> ended(failed, failure));
    }

    private <T> void ended(Consumer<T> then, T outcome) {
        isBusy = false;
        if (!term.end().isDone()) {
            then.accept(outcome);
            step();
        }
    }
}
