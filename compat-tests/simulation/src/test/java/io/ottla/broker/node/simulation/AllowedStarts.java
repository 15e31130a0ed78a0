package io.ottla.broker.node.simulation;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.batch.RecordBatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Checks that only retention, DeleteRecords and turning tiering off move the start of a partition's log. */
final class AllowedStarts {
    private final TieredPlan plan;

    /** The highest start with a reason, by leader epoch. It holds for the records of that epoch and of earlier ones. */
    private final NavigableMap<Integer, Long> starts = new TreeMap<>();

    private final Set<Long> requested = new HashSet<>();

    /** For each host, the latest metadata offset at which its log was tiered. */
    private final Map<SimulatedHost, Long> onAt = new HashMap<>();

    /** The latest metadata offset at which tiering was off. */
    private long offAt = -1;

    private long latestClockMs;

    AllowedStarts(TieredPlan plan) {
        this.plan = plan;
    }

    /** Notes the offset of a DeleteRecords request. */
    void request(long offset) {
        requested.add(offset);
    }

    void allowAll() {
        starts.clear();
        starts.put(Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    void see(ClusterImage image) {
        if (!TieredPlan.isOn(image)) {
            offAt = Math.max(offAt, image.applied().offset());
        }
    }

    boolean wasEverOff() {
        return offAt >= 0;
    }

    /** True if tiering was turned off since the host last knew it to be on. */
    boolean mayGiveUpRemote(SimulatedHost host) {
        return offAt >= onAt.getOrDefault(host, 0L);
    }

    boolean mustKeep(RecordBatch batch) {
        return batch.nextOffset() > startFor(batch.partitionLeaderEpoch());
    }

    private long startFor(int epoch) {
        Integer noted = starts.ceilingKey(epoch);
        return noted == null ? 0 : starts.get(noted);
    }

    /** @param all each host's log at its last check. A host may have moved its start since then, and crashed */
    void check(UntieredLog now, Collection<UntieredLog> all) {
        ClusterImage image = now.node.image();
        boolean isTiered = now.partition.settings().isTiered();
        // A shard may apply an image after the next one is published. But a restart must not bring an old one back.
        boolean isOff = !isTiered && image.applied().offset() >= onAt.getOrDefault(now.node.host, 0L);
        if (mayGiveUpRemote(now.node.host) || isOff) {
            allow(now, now.localStart());
        }
        if (isTiered && TieredPlan.isOn(image)) {
            onAt.merge(now.node.host, image.applied().offset(), Math::max);
        }
        // A node whose clock is far off goes by that of another node, which may be a little ahead. The question's way
        // to that node counts as ahead too.
        long aheadMs = SimulatedNetwork.LONG_DELAY_MAX_MS
                + now.node.cluster.hosts().stream()
                        .mapToLong(host -> host.clock.furthestSetAheadMs())
                        .max()
                        .orElseThrow();
        latestClockMs = Math.max(
                latestClockMs, now.node.host.clock.wasEverWrong() ? now.node.steadyMs() + aheadMs : now.node.nowMs());
        long start = now.log.logStartOffset();
        long allowed = startFor(
                now.at(start - 1).map(RecordBatch::partitionLeaderEpoch).orElse(0));
        if (start > allowed
                && !isRequested(now, !all.contains(now))
                && all.stream().noneMatch(replica -> hasExpired(replica, allowed, start))) {
            throw new AssertionError("the log's start has moved past " + allowed + " without a reason: " + now);
        }
        if (start > allowed || now.leads()) {
            allow(now, start);
        }
    }

    /** After a crash within DeleteRecords, a log may have given up only its remote records. */
    private boolean isRequested(UntieredLog replica, boolean isReopened) {
        long start = replica.log.logStartOffset();
        return requested.contains(start)
                || (isReopened
                        && start == replica.localStart()
                        && requested.stream().anyMatch(offset -> offset > start));
    }

    private void allow(UntieredLog replica, long start) {
        int epoch = Math.max(
                replica.partition.leadership().epoch(),
                replica.log.epochs().latest().orElse(0));
        if (start > startFor(epoch)) {
            starts.headMap(epoch).values().removeIf(lower -> lower < start);
            starts.put(epoch, start);
        }
    }

    private boolean hasExpired(UntieredLog replica, long fromOffset, long toOffset) {
        return replica.at(toOffset - 1).isPresent()
                && replica.from(fromOffset).stream()
                        .filter(batch -> batch.baseOffset() < toOffset)
                        .allMatch(batch -> (plan.retentionBytes() >= 0
                                        && replica.bytesFrom(batch.nextOffset()) >= plan.retentionBytes())
                                || (plan.retentionMs() >= 0
                                        && batch.maxTimestamp() < latestClockMs - plan.retentionMs()));
    }
}
