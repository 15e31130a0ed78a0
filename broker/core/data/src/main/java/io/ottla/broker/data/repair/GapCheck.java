package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the gaps that a log doubts with the other replicas, one gap at a time. A follower asks its leader, and a
 * leader its followers. A gap is damage if one of them has a record in it. Readers pass it once none has. Owned by the
 * partition's shard.
 */
final class GapCheck {
    /** The wait for silent replicas, if another one has the same gap, or the topic accepts a loss. */
    private static final long PATIENCE_MS = 30_000;

    private final Partition partition;
    private final ClusterViews views;
    private final PartitionFailures failures;
    private final ShardFollower follower;
    private final RangeReads reads;
    private final RepairNews news;
    private final ShardTurn turn;
    private final long beganMs;

    /** Null before the first question. */
    private Question question;

    /** @param lacking the replicas that have no record in the gap. Each maps to true if it has later ones */
    private record Question(OffsetRange gap, int leaderEpoch, Set<Integer> asked, Map<Integer, Boolean> lacking) {}

    GapCheck(
            Partition partition,
            PartitionService service,
            ShardFollower follower,
            RangeReads reads,
            RepairNews news,
            ShardTurn turn) {
        this.partition = partition;
        this.views = service.views();
        ShardWiring wiring = service.partitions().wiringOf(partition.name());
        this.failures = wiring.failures();
        this.follower = follower;
        this.reads = reads;
        this.news = news;
        this.turn = turn;
        this.beganMs = turn.steadyMs();
    }

    void step() {
        PartitionLog log = partition.log();
        Optional<Peers> peers = Peers.of(views, partition);
        if (log.health().doubtedGaps().isEmpty()
                || peers.isEmpty()
                || partition.leadership().leaderId() < 0) {
            return;
        }
        OffsetRange gap = log.health().doubtedGaps().getFirst();
        int epoch = partition.leadership().epoch();
        if (question == null || !question.gap.equals(gap) || question.leaderEpoch != epoch) {
            question = new Question(gap, epoch, new HashSet<>(), new HashMap<>());
        }
        boolean leads = partition.leadership().leads();
        List<Integer> silent = (leads
                        ? peers.get().answering()
                        : List.of(partition.leadership().leaderId()))
                .stream().filter(id -> !question.lacking.containsKey(id)).toList();
        boolean mayGiveUp = leads
                && turn.steadyMs() - beganMs >= PATIENCE_MS
                && (question.lacking.containsValue(true) || partition.settings().acceptsLoss())
                && silent.stream().noneMatch(peers.get().known().isr()::contains);
        if (silent.isEmpty() || mayGiveUp) {
            news.gapAccepted(partition, gap, turn);
            log.health().endDoubt(gap);
            turn.timers().at(turn.nowMs(), nowMs -> step());
            return;
        }
        long offset = Math.max(gap.fromOffset(), log.logStartOffset());
        if (leads || offset < log.highWatermark()) {
            silent.forEach(replicaId -> ask(question, replicaId, offset));
        }
    }

    private void ask(Question about, int replicaId, long offset) {
        if (about.asked.add(replicaId)) {
            reads.peek(partition, replicaId, offset, 1, answer -> {
                about.asked.remove(replicaId);
                follower.repeatPosition(partition, turn);
                answer.ifPresent(delivered -> answered(about, replicaId, delivered));
            });
        }
    }

    private void answered(Question about, int replicaId, RangeReads.Extent answer) {
        if (!partition.isOnline() || !partition.log().health().doubtedGaps().contains(about.gap)) {
            return;
        }
        boolean hasBatch = answer.firstOffset() != Long.MAX_VALUE;
        if (answer.firstOffset() < about.gap.toOffset()) {
            failures.lost(partition, about.gap, replicaId, turn);
            partition.log().health().endDoubt(about.gap);
        } else if (hasBatch || partition.leadership().leads()) {
            // A leader that throttles its follower sends no batch either.
            about.lacking.put(replicaId, hasBatch);
            step();
        }
    }
}
