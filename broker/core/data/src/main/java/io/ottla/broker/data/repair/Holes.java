package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 *       Readers wait for that, since the repair may restore a transaction marker. A follower that has skipped the marker
 *       would give the transaction another outcome.
 *   <li>The topic has {@code unclean.leader.election.enable}. The leader's log then stays as it is, so a replica that
 *       returns with the records still repairs it.
 * </ul>
 */
final class Holes {
    /** Under the setting, a replica that has just stopped gets this long to return. */
    private static final long PATIENCE_MS = 30_000;

    private static final long WARNING_MS = 40_000;
    private static final long PAUSE_MS = 2_000;
    private static final int PAUSE_PER_WORK = 4;
    private static final Logger LOG = LoggerFactory.getLogger(Holes.class);

    private final Partition partition;
    private final ClusterViews views;
    private final RangeReads reads;
    private final RepairNews news;
    private final ShardTurn turn;

    /**
     * Each hole maps to the replicas that its survey has asked. Kept in memory only, until the segments are written again.
     * The command waits for that.
     */
    private final Map<OffsetRange, List<Integer>> givenUp = new LinkedHashMap<>();

    /** The holes of the last survey under the setting. Valid for {@link #running} and {@link #epoch}. */
    private List<OffsetRange> surveyed = List.of();

    private List<Integer> running = List.of();
    private int epoch = -1;
    private long runningSinceMs;
    private long surveyAtMs = Long.MIN_VALUE;

    /** The time to tell the operator that readers wait. It is put off for as long as none has to. */
    private long warnAtMs;

    Holes(Partition partition, ClusterViews views, RangeReads reads, RepairNews news, ShardTurn turn) {
        this.partition = partition;
        this.views = views;
        this.reads = reads;
        this.news = news;
        this.turn = turn;
        this.runningSinceMs = turn.steadyMs();
        this.warnAtMs = turn.steadyMs() + WARNING_MS;
    }

    /** The hole with this offset, if an operator has given it up. Only a leader drops records, and its followers repair from it. */
    Optional<OffsetRange> givenUpAt(long offset) {
        return stillGivenUp()
                .filter(hole -> partition.leadership().leads() && hole.contains(offset))
                .findFirst();
    }

    /** True if the repair of this damage needs no other replica. */
    boolean isGivenUp(OffsetRange damage) {
        return partition.leadership().leads() && cover(stillGivenUp(), damage.fromOffset(), damage.toOffset());
    }

    /**
     * True if a reader at {@code offset} may go on after the damage, since the rest of it consists of holes.
     *
     * @param repairAwaitsFollowers true if the repair may need records that count as committed only once a follower has passed
     *     the damage. Only then are the given-up holes skipped
     */
    boolean maySkip(OffsetRange damage, long offset, boolean repairAwaitsFollowers) {
        if (!partition.leadership().leads() || epoch != partition.leadership().epoch()) {
            return false;
        }
        Stream<OffsetRange> holes = Stream.concat(
                repairAwaitsFollowers ? stillGivenUp() : Stream.empty(),
                partition.settings().acceptsLoss() ? surveyed.stream() : Stream.empty());
        return cover(holes, offset, damage.toOffset());
    }

    /**
     * A replica that has returned since the survey may have a part of the hole. So that hole does not count until the command,
     * which repeats its request, has had that replica asked too.
     */
    private Stream<OffsetRange> stillGivenUp() {
        return givenUp.keySet().stream()
                .filter(hole -> givenUp.get(hole).containsAll(Peers.sourcesOf(views, partition)));
    }

    private static boolean cover(Stream<OffsetRange> holes, long fromOffset, long toOffset) {
        long nextOffset = fromOffset;
        for (OffsetRange hole :
                holes.sorted(Comparator.comparingLong(OffsetRange::fromOffset)).toList()) {
            nextOffset = hole.contains(nextOffset) ? hole.toOffset() : nextOffset;
        }
        return nextOffset >= toOffset;
    }

    /** Surveys the damage if the setting asks for that, and warns of readers that wait. */
    void step(Peers peers) {
        List<Integer> others = peers.running();
        long nowMs = turn.steadyMs();
        if (!others.equals(running) || epoch != partition.leadership().epoch()) {
            runningSinceMs = others.equals(running) ? runningSinceMs : nowMs;
            running = others;
            epoch = partition.leadership().epoch();
            surveyed = List.of();
        }
        List<OffsetRange> damage = partition.log().health().damage();
        // A truncation gives the offsets to other records.
        givenUp.keySet().removeIf(hole -> damage.stream().noneMatch(hole::overlaps));
        boolean leads = partition.leadership().leads();
        if (leads
                && !damage.isEmpty()
                && partition.settings().acceptsLoss()
                && nowMs >= Math.max(runningSinceMs + PATIENCE_MS, surveyAtMs)) {
            survey(peers, damage);
        }
        Optional<OffsetRange> awaited = unreadable()
                .filter(range -> !maySkip(range, range.fromOffset(), true))
                .findFirst();
        // The readers of a single replica fail at once.
        if (awaited.isEmpty() || !partition.leadership().replicated()) {
            warnAtMs = nowMs + WARNING_MS;
        } else if (leads && nowMs >= warnAtMs) {
            warnAtMs = Long.MAX_VALUE;
            news.readersWait(partition, awaited.get(), turn);
        }
    }

    private Stream<OffsetRange> unreadable() {
        PartitionLog log = partition.log();
        return Stream.of(
                        log.health().damage().stream(),
                        log.health().doubtedGaps().stream(),
                        log.rebuilds().unfitRange().stream())
                .flatMap(ranges -> ranges)
                .sorted(Comparator.comparingLong(OffsetRange::fromOffset));
    }

    private void survey(Peers peers, List<OffsetRange> damage) {
        List<Integer> asked = running;
        int askedEpoch = epoch;
        long beganMs = turn.steadyMs();
        surveyAtMs = Long.MAX_VALUE;
        new HoleSurvey(partition, reads, peers, damage, report -> {
                    surveyAtMs = turn.steadyMs() + Math.max(PAUSE_MS, PAUSE_PER_WORK * (turn.steadyMs() - beganMs));
                    if (report.refusal().isEmpty() && asked.equals(running) && askedEpoch == epoch) {
                        if (!surveyed.containsAll(report.holes())) {
                            LOG.warn("Readers of {} skip the damaged offsets {}", partition, report.holes());
                        }
                        surveyed = report.holes();
                    }
                })
                .run();
    }

    /** Asks the running replicas now. */
    void find(Peers peers, Consumer<HoleReport> then) {
        new HoleSurvey(partition, reads, peers, unreadable().toList(), then).run();
    }

    /**
     * Returns false if the hole was given up before.
     *
     * @param asked the replicas that are known to lack it
     */
    boolean giveUp(OffsetRange hole, List<Integer> asked) {
        if (givenUp.put(hole, asked) != null) {
            return false;
        }
        LOG.warn("An operator has given up the records of {} at the offsets {}", partition, hole);
        return true;
    }
}
