package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the gaps that a log doubts with the other replicas, one gap at a time. A follower asks its leader, and a
 * leader its followers. A gap is damage if one of them has a record in it. Readers pass it once none has. Owned by the
 * partition's shard.
 */
final class GapCheck {
    /** The wait for silent replicas, if another one has the same gap, or the topic accepts a loss. */
    private static final long PATIENCE_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(GapCheck.class);

    private final Partition partition;
    private final ClusterViews views;
    private final PartitionTable table;
    private final ShardFollower follower;
    private final TrialReads reads;
    private final RepairNews news;
    private final ShardTurn turn;
    private final long beganMs;

    /** Null before the first question. */
    private Question question;

    private boolean isWaitLogged;

    private static final class Question {
        final OffsetRange gap;
        final int leaderEpoch;
        final Set<Integer> asked = new HashSet<>();
        final Set<Integer> lacking = new HashSet<>();

        /** True if a replica lacks the gap's records although it has later ones. */
        boolean isShared;

        Question(OffsetRange gap, int leaderEpoch) {
            this.gap = gap;
            this.leaderEpoch = leaderEpoch;
        }
    }

    GapCheck(
            Partition partition,
            PartitionService service,
            ShardFollower follower,
            TrialReads reads,
            RepairNews news,
            ShardTurn turn) {
        this.partition = partition;
        this.views = service.views();
        this.table = service.partitions().tableOf(partition.name());
        this.follower = follower;
        this.reads = reads;
        this.news = news;
        this.turn = turn;
        this.beganMs = turn.steadyMs();
    }

    void step() {
        Optional<Peers> peers = Peers.of(views, partition);
        if (partition.log().health().doubtedGaps().isEmpty()
                || peers.isEmpty()
                || partition.leadership().leaderId() < 0) {
            return;
        }
        PartitionRegistration known = peers.get().known();
        PartitionLog log = partition.log();
        OffsetRange gap = log.health().doubtedGaps().getFirst();
        if (question == null
                || !question.gap.equals(gap)
                || question.leaderEpoch != partition.leadership().epoch()) {
            question = new Question(gap, partition.leadership().epoch());
        }
        boolean leads = partition.leadership().leads();
        List<Integer> silent = witnesses(peers.get().view(), known).stream()
                .filter(id -> !question.lacking.contains(id))
                .toList();
        boolean isLate = leads && turn.steadyMs() - beganMs >= PATIENCE_MS;
        boolean mayGiveUp = isLate
                && (question.isShared || partition.settings().acceptsLoss())
                && silent.stream().noneMatch(known.isr()::contains);
        if (silent.isEmpty() || mayGiveUp) {
            news.gapAccepted(partition, gap, turn);
            log.health().endDoubt(gap);
            turn.timers().at(turn.nowMs(), nowMs -> step());
            return;
        }
        if (isLate && !isWaitLogged) {
            isWaitLogged = true;
            LOG.warn(
                    "Readers of {} wait at the missing offsets {}, which the brokers {} may have. Start them, or see:"
                            + " ottla give-up --topic {} --partition {}",
                    partition,
                    gap,
                    silent,
                    partition.name().topic(),
                    partition.name().partition());
        }
        long offset = Math.max(gap.fromOffset(), log.logStartOffset());
        if (leads || offset < log.highWatermark()) {
            silent.forEach(replicaId -> ask(question, replicaId, offset));
        }
    }

    /** A follower on Kafka answers no fetch of its leader. */
    private List<Integer> witnesses(ClusterView view, PartitionRegistration known) {
        NodesImage nodes = view.image().nodes();
        return partition.leadership().leads()
                ? known.replicas()
                        .without(view.nodeId())
                        .filter(id ->
                                nodes.broker(id) != null && nodes.broker(id).heals())
                        .toList()
                : List.of(partition.leadership().leaderId());
    }

    private void ask(Question about, int replicaId, long offset) {
        if (about.asked.add(replicaId)) {
            reads.read(partition, replicaId, offset, answer -> {
                about.asked.remove(replicaId);
                follower.repeatPosition(partition, turn);
                answer.ifPresent(delivered -> answered(about, replicaId, delivered));
            });
        }
    }

    private void answered(Question about, int replicaId, TrialReads.Delivered answer) {
        if (table.online(partition.name()) != partition
                || !partition.log().health().doubtedGaps().contains(about.gap)) {
            return;
        }
        boolean hasBatch = answer.firstOffset() != Long.MAX_VALUE;
        if (answer.firstOffset() < about.gap.toOffset()) {
            table.failures().lost(partition, about.gap, replicaId, turn);
            partition.log().health().endDoubt(about.gap);
        } else if (hasBatch || partition.leadership().leads()) {
            // A leader that throttles its follower sends no batch either.
            about.lacking.add(replicaId);
            about.isShared |= hasBatch;
            step();
        }
    }
}
