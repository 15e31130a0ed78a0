package io.ottla.broker.mirror.copy;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.FetchShares;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.Backoff;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the mirrors of one source that one shard leads. Owned by the shard, except for {@link #snapshot}. */
public final class ShardCopier implements PartitionWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ShardCopier.class);
    private static final Backoff BACKOFF = new Backoff(50, 2_000);
    private static final int REPORT_EVERY_MS = 250;

    /** Fewer failures in a row are normal while leaders change. */
    private static final int FAILURES_TO_TELL = 8;

    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final String sourceName;
    private final PeerCalls peers;
    private final CopyLimit limit;
    private final ShardTurn turn;
    private final SourceLeaders leaders;
    private final Map<TopicPartition, Copy> copies = new TreeMap<>();
    private final LineLimit warnings;
    private boolean isReportDue;
    private volatile Snapshot snapshot = new Snapshot(List.of(), Map.of());

    /** @param unstored the reasons of partitions that have stopped, as long as their topics' keys lack them */
    public record Snapshot(List<PartitionReport> partitions, Map<ReplicaId, String> unstored) {}

    /** @param peers connections for this shard alone, since a fetch holds up the requests behind it */
    public ShardCopier(ShardWiring wiring, SourceCluster source, PeerCalls peers, CopyLimit limit, ShardTurn turn) {
        this.shard = wiring.shard();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.sourceName = source.name();
        this.peers = peers;
        this.limit = limit;
        this.turn = turn;
        this.leaders = new SourceLeaders(source, this, turn);
        this.warnings =
                new LineLimit(more -> LOG.warn("{} more partitions cannot be copied from {}", more, sourceName));
    }

    /** The state a moment ago. Safe from any thread. */
    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn now) {
        Optional<TopicMirror> mirror = partition
                .settings()
                .mirror()
                .filter(found -> partition.leadership().leads()
                        && !found.isPromoted()
                        && !found.isReversing()
                        && found.source().name().equals(sourceName));
        Copy before = copies.get(partition.name());
        if (before != null && mirror.isPresent() && before.fits(partition, mirror.get())) {
            return;
        }
        gone(partition.name());
        mirror.ifPresent(found -> begin(partition, found));
    }

    private void begin(Partition partition, TopicMirror mirror) {
        long lastTimestampMs = failures.guardedRead(
                partition, turn, () -> partition.log().search().lastTimestamp(), error -> -1L);
        if (partition.isOnline()) {
            Copy copy = new Copy(partition, mirror, lastTimestampMs, turn.nowMs());
            copies.put(copy.name(), copy);
            leaders.find(copy);
            reportLater();
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Copy copy = copies.remove(name);
        if (copy != null && copy.fetcher != null) {
            copy.fetcher.remove(copy);
        }
    }

    boolean isActive(Copy copy) {
        return copies.get(copy.name()) == copy && copy.stopped().isEmpty();
    }

    Collection<Copy> all() {
        return List.copyOf(copies.values());
    }

    /** Runs a step that uses the log. Returns true if the partition can go on. */
    boolean attempt(Copy copy, Supplier<Optional<Setback>> step) {
        Optional<Setback> setback = failures.guardedRead(
                copy.partition, turn, step, error -> Setback.fault("the mirror's disk refuses its records"));
        if (isActive(copy)) {
            burst.touch(copy.partition, turn);
            setback.ifPresent(found -> setBack(copy, found));
        }
        return isActive(copy) && setback.isEmpty();
    }

    void setBack(Copy copy, Setback setback) {
        if (copy.fetcher != null) {
            copy.fetcher.remove(copy);
        }
        switch (setback) {
            case Setback.Stop stop -> {
                copy.stop(stop.reason());
                LOG.warn(
                        "{} is no longer copied from {}, and keeps its records. It is {} ({})",
                        copy.partition,
                        sourceName,
                        StopReason.describe(stop.reason().id()),
                        stop.detail());
            }
            case Setback.Fault fault -> {
                int failuresInRow = copy.fail(fault.reason());
                if (failuresInRow == FAILURES_TO_TELL && warnings.admits(turn)) {
                    LOG.warn("Cannot copy {} from {}, and tries again: {}", copy.partition, sourceName, fault.reason());
                }
                turn.timers().at(turn.nowMs() + BACKOFF.pauseMs(failuresInRow), nowMs -> leaders.find(copy));
            }
        }
    }

    /** Sends a request to the source. {@code then} runs on the shard, unless the connections were closed. */
    <R> void call(PeerAddress address, PeerCall<R> call, Consumer<Outcome<R>> then) {
        peers.call(address, call, onShard(then));
    }

    /** Like {@link #call}, within the node's memory. The caller frees the answer. */
    void fetch(
            PeerAddress address,
            SourceSession.Fetch fetch,
            FetchShares.Account memory,
            Consumer<Outcome<FetchResponse>> then) {
        memory.fetch(fetch.request(), ended -> peers.call(address, fetch.call(), ended), onShard(then));
    }

    private <R> Consumer<Outcome<R>> onShard(Consumer<Outcome<R>> then) {
        return outcome -> {
            if (!(outcome instanceof Outcome.Closed)) {
                shard.sendEvenIfFull(later -> then.accept(outcome));
            }
        };
    }

    FetchShares.Account newAccount() {
        return limit.newAccount();
    }

    long answerBytesMax() {
        return limit.answerBytesMax();
    }

    long pauseAfter(long fetchedBytes) {
        return limit.pauseAfter(fetchedBytes, turn.nowMs());
    }

    private void reportLater() {
        if (!isReportDue) {
            isReportDue = true;
            turn.timers().at(turn.nowMs() + REPORT_EVERY_MS, this::report);
        }
    }

    private void report(long nowMs) {
        isReportDue = false;
        List<PartitionReport> partitions = new ArrayList<>(copies.size());
        Map<ReplicaId, String> unstored = new LinkedHashMap<>();
        for (Copy copy : copies.values()) {
            if (copy.partition.isOnline() && copy.followStart()) {
                burst.touch(copy.partition, turn);
            }
            partitions.add(copy.report(copy.fetcher == null ? OptionalLong.empty() : copy.fetcher.seenMs(copy), nowMs));
            if (!copy.stopped().equals(copy.storedStop)) {
                unstored.put(copy.partition.id(), copy.stopped());
            }
        }
        snapshot = new Snapshot(partitions, unstored);
        if (!copies.isEmpty()) {
            leaders.refreshIfDue();
            reportLater();
        }
    }
}
