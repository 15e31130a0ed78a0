package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.state.LogHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deals with the records that a leader cannot read, and that no running replica has. Readers wait at them, unless one
 * of these holds. Owned by the partition's shard.
 *
 * <ul>
 *   <li>An operator has given them up by {@code ottla give-up}. The repair then writes the segment without them.
 *   <li>The topic has {@code unclean.leader.election.enable}. The leader's log then stays as it is, so a replica that
 *       returns with the records still repairs it.
 * </ul>
 */
final class Holes {
    /** Under the setting, a replica that has just stopped gets this long to return. */
    private static final long PATIENCE_MS = 30_000;

    private static final long PAUSE_MS = 2_000;
    private static final int PAUSE_PER_WORK = 4;
    private static final Logger LOG = LoggerFactory.getLogger(Holes.class);

    private final Partition partition;
    private final TrialReads reads;
    private final ColdReadGate gate;
    private final ShardTurn turn;

    /** Kept in memory only, until the segments are written again. The command waits for that. */
    private final List<OffsetRange> givenUp = new ArrayList<>();

    /** The holes of the last survey under the setting. Valid for {@link #running} and {@link #epoch}. */
    private List<OffsetRange> surveyed = List.of();

    private List<Integer> running = List.of();
    private int epoch = -1;
    private long runningSinceMs;
    private long surveyAtMs = Long.MIN_VALUE;
    private OptionalInt silentId = OptionalInt.empty();
    private long silentSinceMs;

    Holes(Partition partition, TrialReads reads, ColdReadGate gate, ShardTurn turn) {
        this.partition = partition;
        this.reads = reads;
        this.gate = gate;
        this.turn = turn;
        this.runningSinceMs = turn.steadyMs();
    }

    /** The hole with this offset, if an operator has given it up. */
    Optional<OffsetRange> givenUpAt(long offset) {
        return givenUp.stream().filter(hole -> hole.contains(offset)).findFirst();
    }

    /** Tells the gate which damage readers may skip. {@code others} are the other replicas whose brokers are active. */
    void step(List<Integer> others) {
        if (!others.equals(running) || epoch != partition.leadership().epoch()) {
            runningSinceMs = others.equals(running) ? runningSinceMs : turn.steadyMs();
            running = others;
            epoch = partition.leadership().epoch();
            surveyed = List.of();
        }
        List<OffsetRange> damage = partition.log().health().damage();
        // A truncation gives the offsets to other records.
        givenUp.removeIf(hole -> damage.stream().noneMatch(hole::overlaps));
        if (!partition.leadership().leads() || damage.isEmpty()) {
            return;
        }
        boolean skips = partition.settings().acceptsLoss() && turn.steadyMs() - runningSinceMs >= PATIENCE_MS;
        if (skips && turn.steadyMs() >= surveyAtMs) {
            survey(damage);
        }
        List<OffsetRange> passable = Stream.concat(givenUp.stream(), skips ? surveyed.stream() : Stream.empty())
                .sorted(Comparator.comparingLong(OffsetRange::fromOffset).reversed())
                .toList();
        for (OffsetRange range : damage) {
            long fromOffset = range.toOffset();
            for (OffsetRange hole : passable) {
                fromOffset = hole.contains(fromOffset - 1) ? hole.fromOffset() : fromOffset;
            }
            gate.skip(partition, range, fromOffset);
        }
    }

    private void survey(List<OffsetRange> damage) {
        List<Integer> asked = running;
        int askedEpoch = epoch;
        long beganMs = turn.steadyMs();
        surveyAtMs = Long.MAX_VALUE;
        new HoleSurvey(partition, reads, asked, damage, result -> {
                    surveyAtMs = turn.steadyMs() + Math.max(PAUSE_MS, PAUSE_PER_WORK * (turn.steadyMs() - beganMs));
                    if (result.silentId().isEmpty() && asked.equals(running) && askedEpoch == epoch) {
                        surveyed = result.holes();
                    }
                    noteSilence(result.silentId());
                })
                .run();
    }

    private void noteSilence(OptionalInt brokerId) {
        if (!brokerId.equals(silentId)) {
            silentId = brokerId;
            silentSinceMs = turn.steadyMs();
        } else if (brokerId.isPresent() && turn.steadyMs() - PATIENCE_MS >= silentSinceMs) {
            silentSinceMs = Long.MAX_VALUE;
            LOG.warn("Readers of {} wait at its damage: {}", partition, silenceOf(brokerId.getAsInt()));
        }
    }

    private static String silenceOf(int brokerId) {
        return "broker " + brokerId
                + " runs, but does not tell whether it has the records. Bring its replica online, or stop that broker";
    }

    /** Asks the running replicas now, and gives up the parts of the holes that lie in {@code wanted}. */
    void giveUp(List<OffsetRange> wanted, Peers peers, Consumer<HoleReport> then) {
        LogHealth health = partition.log().health();
        List<OffsetRange> unreadable = Stream.of(
                        health.damage().stream(),
                        health.doubtedGaps().stream(),
                        partition.log().rebuilds().lackedTombstones().stream())
                .flatMap(ranges -> ranges)
                .sorted(Comparator.comparingLong(OffsetRange::fromOffset))
                .toList();
        new HoleSurvey(partition, reads, peers.running(), unreadable, result -> {
                    if (result.silentId().isPresent()) {
                        then.accept(
                                HoleReport.refused(silenceOf(result.silentId().getAsInt()), true));
                        return;
                    }
                    List<OffsetRange> chosen = result.holes().stream()
                            .flatMap(hole -> wanted.stream().flatMap(range -> range.within(hole).stream()))
                            .toList();
                    chosen.forEach(this::accept);
                    then.accept(new HoleReport(Optional.empty(), unreadable, result.holes(), chosen, peers.absent()));
                })
                .run();
    }

    private void accept(OffsetRange hole) {
        if (!givenUp.contains(hole)) {
            LOG.warn("An operator has given up the records of {} at the offsets {}", partition, hole);
            givenUp.add(hole);
            partition.log().health().endDoubt(hole);
            gate.markEndOf(hole, partition, turn);
        }
    }
}
