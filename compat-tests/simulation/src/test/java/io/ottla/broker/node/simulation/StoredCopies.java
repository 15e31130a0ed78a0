package io.ottla.broker.node.simulation;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.batch.RecordBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the copies of a partition's committed batches on the disks. A batch may leave the last log only through a
 * fault, and with an {@link Excuse}. If a file of cut records still has it then, no broker may remove it from there.
 */
final class StoredCopies {
    private final CommittedRecords records;
    private final SimulatedCluster cluster;
    private final PartitionFiles files;
    private final LogHistory history;
    private final AcceptedLosses accepted;

    /** The batches that have left the log, but are still on some disk. */
    private final List<KnownBatches> salvageable = new ArrayList<>();

    /** By node, the batches that its last fault has left. Some may be only in the journal until a start has applied that. */
    private final Map<Integer, Set<Long>> leftByFault = new TreeMap<>();

    StoredCopies(CommittedRecords records) {
        this.records = records;
        this.files = records.files;
        this.cluster = files.cluster();
        this.history = records.history;
        this.accepted = records.accepted;
    }

    /** The offsets of the committed batches in the host's log, also behind damage. */
    NavigableSet<Long> on(SimulatedHost host) {
        return history.line().foundIn(files.logOn(host));
    }

    /** Includes batches that are not committed: a leader may still commit those that the host has reported. */
    Set<OffsetAndEpoch> placesOn(SimulatedHost host) {
        return Stream.concat(
                        on(host).stream().map(history::at),
                        files.batchesOn(host).filter(batch -> batch.magic() == RecordBatch.MAGIC))
                .map(AcceptedLosses::placeOf)
                .collect(Collectors.toSet());
    }

    /** The batches in the host's log for which no other replica is a safe source. */
    List<RecordBatch> onlyOn(SimulatedHost host) {
        NavigableSet<Long> alone = on(host);
        PartitionRegistration now = cluster.metadata().of(records.id);
        for (SimulatedHost other : files.replicas()) {
            // Damage to an obsolete batch does not show in the history.
            boolean mayHideDamage = history.isCleaned() && records.isSpoiled(other);
            if (other != host
                    && !other.isGone()
                    && !mayHideDamage
                    && !now.removingReplicas().contains(other.id)) {
                NavigableSet<Long> found = on(other);
                long safeOffset = Math.min(history.firstMissingOf(found), found.isEmpty() ? 0 : found.last() + 1);
                alone.headSet(safeOffset).removeIf(offset -> !accepted.isAtRisk(other, history.at(offset)));
            }
        }
        return alone.stream().map(history::at).toList();
    }

    boolean hasLastBehindDamage(SimulatedHost host) {
        long holeOffset = holeOffset(host, placesOn(host));
        return holeOffset < records.end() && onlyOn(host).stream().anyMatch(batch -> batch.baseOffset() > holeOffset);
    }

    /** Notes what a fault has done to the host's log, which had the batches {@code before}. */
    void afterFault(SimulatedHost host, Harm harm, Set<OffsetAndEpoch> before) {
        Set<OffsetAndEpoch> after = placesOn(host);
        long takenOffset = before.stream()
                .filter(place -> !after.contains(place))
                .mapToLong(OffsetAndEpoch::offset)
                .min()
                .orElse(Long.MAX_VALUE);
        long holeOffset = holeOffset(host, before);
        accepted.shake(host, before);
        leftByFault.put(host.id, on(host));
        for (OffsetAndEpoch place : before) {
            if (place.offset() >= Math.min(holeOffset, takenOffset)) {
                accepted.harm(host, place, place.offset() >= holeOffset ? Harm.DAMAGE : harm);
            }
        }
        excuseMissing(batch -> accepted.isHarmed(host, batch), "a fault has taken the last copy of a flushed batch");
        loseTombstones(before, after);
        forgetDestroyedSalvage();
    }

    /** A tombstone is never due. It is lost if a fault takes it, and each other replica has lost it too, or never had it. */
    private void loseTombstones(Set<OffsetAndEpoch> before, Set<OffsetAndEpoch> after) {
        List<Long> taken = history.latestOfKey().values().stream()
                .filter(batch -> before.contains(AcceptedLosses.placeOf(batch))
                        && !after.contains(AcceptedLosses.placeOf(batch)))
                .filter(batch -> KeyedWriter.isTombstone(batch)
                        && history.isInLine(batch)
                        && history.matters(batch.baseOffset()))
                .filter(batch -> files.replicas().stream().allMatch(host -> lacks(host, batch)))
                .map(RecordBatch::baseOffset)
                .toList();
        if (!taken.isEmpty()) {
            lose(taken, accepted::forFault, "a fault has taken the last copy of a flushed tombstone");
        }
    }

    private boolean lacks(SimulatedHost host, RecordBatch tombstone) {
        NavigableSet<Long> found = on(host);
        // Compaction rewrites a tombstone, so its bytes would not do.
        return !placesOn(host).contains(AcceptedLosses.placeOf(tombstone))
                && !awaitingJournal(host).contains(tombstone.baseOffset())
                && (found.higher(tombstone.baseOffset()) == null
                        || (records.isSpoiled(host) && accepted.isHarmed(host, tombstone)));
    }

    /** The batches that the host's log will have once its start has applied the journal. Empty if there is none to apply. */
    private Set<Long> awaitingJournal(SimulatedHost host) {
        boolean hasJournal = accepted.isShaken(host)
                && records.logOn(host).isEmpty()
                && !host.journalFiles().isEmpty();
        return hasJournal ? leftByFault.getOrDefault(host.id, Set.of()) : Set.of();
    }

    /** The first offset that damage may have taken from a log. In a cleaned log, each gap may be such a hole. */
    private long holeOffset(SimulatedHost host, Set<OffsetAndEpoch> stored) {
        return history.line().all().keySet().stream()
                .filter(offset ->
                        records.isSpoiled(host) && !stored.contains(AcceptedLosses.placeOf(history.at(offset))))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Called when a move has removed a replica, together with its cut records. Faults may have struck all others after
     * the leader had asked for that, or without their noticing.
     */
    void afterMove() {
        excuseMissing(
                batch -> files.replicas().stream()
                        .allMatch(host -> accepted.isHarmed(host, batch) && !knowsDamage(host)),
                "a move has removed the last copy of a committed batch");
        forgetDestroyedSalvage();
    }

    private boolean knowsDamage(SimulatedHost host) {
        return records.logOn(host).filter(log -> log.health().isDamaged()).isPresent();
    }

    /** Checks the files after brokers have changed them. A start may cut off the unflushed batches behind a hole. */
    void check() {
        excuseMissing(
                batch -> files.replicas().stream().anyMatch(host -> mayCutAtStart(host, batch)),
                "a broker has removed a committed batch from the last log");
        for (KnownBatches batches : salvageable) {
            long missing = batches.firstMissingIn(files.kept());
            if (missing < batches.end()) {
                throw records.failure("the last copy of a committed batch was removed", missing);
            }
        }
    }

    /** A start must keep the batches behind damage in a file of cut records. */
    private boolean mayCutAtStart(SimulatedHost host, RecordBatch batch) {
        return accepted.isAtRisk(host, batch)
                && (!records.isSpoiled(host)
                        || history.line().foundIn(files.kept()).contains(batch.baseOffset()));
    }

    private void excuseMissing(Predicate<RecordBatch> isFaultsDoing, String otherwise) {
        records.followRetention();
        NavigableSet<Long> missing = new TreeSet<>(history.due());
        for (SimulatedHost host : files.replicas()) {
            if (!missing.isEmpty()) {
                missing.removeAll(on(host));
                missing.removeAll(awaitingJournal(host));
            }
        }
        if (!missing.isEmpty()) {
            lose(missing, batch -> accepted.forFault(batch).filter(any -> isFaultsDoing.test(batch)), otherwise);
        }
    }

    /** Marks batches as lost. Fails with the text {@code otherwise} unless each has an excuse. */
    void lose(Collection<Long> offsets, Function<RecordBatch, Optional<Excuse>> excuseOf, String otherwise) {
        Map<Excuse, List<Long>> excused = new EnumMap<>(Excuse.class);
        KnownBatches kept = new KnownBatches();
        for (long offset : offsets) {
            RecordBatch batch = history.at(offset);
            Excuse excuse = excuseOf.apply(batch).orElseThrow(() -> records.failure(otherwise, offset));
            excused.computeIfAbsent(excuse, any -> new ArrayList<>()).add(offset);
            // The bytes behind a torn page are no part of any log. The cut files of the cleaned topic expire at once.
            if (excuse != Excuse.NEVER_FLUSHED && !history.isCleaned()) {
                kept.all().put(offset, batch.bytes());
            }
        }
        excused.forEach((excuse, some) -> cluster.excuses().use(excuse, records.id + " at " + some));
        offsets.forEach(history::lose);
        keepFound(kept);
        salvageable.add(kept);
        cluster.clients().replaceWriters(records);
    }

    private void forgetDestroyedSalvage() {
        salvageable.forEach(this::keepFound);
        salvageable.removeIf(batches -> batches.all().isEmpty());
    }

    private void keepFound(KnownBatches batches) {
        batches.all().keySet().retainAll(batches.foundIn(files.kept()));
    }

    /** True if the host has cut off committed batches to follow a leader. */
    boolean areCutOn(SimulatedHost host) {
        return salvageable.stream()
                .anyMatch(batches -> !batches.foundIn(files.divergedOn(host)).isEmpty());
    }
}
