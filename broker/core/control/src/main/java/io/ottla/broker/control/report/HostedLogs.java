package io.ottla.broker.control.report;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.HandOvers;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.RemovalGuard;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the logs of this broker, each on its shard. Any thread may call it. */
public final class HostedLogs implements LogReporter.Logs {
    private static final Logger LOG = LoggerFactory.getLogger(HostedLogs.class);

    private final Partitions partitions;
    private final ClusterViews views;
    private final int brokerId;

    /** Each shard makes its own on first use. */
    private final LogVerifier[] verifiers;

    public HostedLogs(Partitions partitions, ClusterViews views) {
        this.partitions = partitions;
        this.views = views;
        this.brokerId = views.current().nodeId();
        this.verifiers = new LogVerifier[partitions.shards().size()];
    }

    @Override
    public void describe(List<PartitionId> wanted, TopicsImage topics, Consumer<List<LogReport>> then) {
        PartitionQuery<PartitionId, Optional<LogReport>> query = new PartitionQuery<>(
                partitions,
                id -> new TopicPartition(topics.topic(id.topicId()).name(), id.partition()),
                new Describing(topics),
                error -> Optional.empty());
        query.start(
                wanted,
                reports ->
                        then.accept(reports.stream().flatMap(Optional::stream).toList()),
                failure -> LOG.error("Could not report logs to the active controller", failure));
    }

    private LogSummary summaryOf(Partition partition, PartitionRegistration state, ShardTurn turn) {
        PartitionLog log = partition.log();
        LogTrust trust = log.health().trust();
        boolean isDamaged = log.health().isDamaged();
        if (state.hasLeader()
                && !state.removingReplicas().isEmpty()
                && state.isr().contains(brokerId)) {
            boolean isGivenUp = isDamaged && partition.settings().acceptsLoss() && runsAlone(state);
            trust = isGivenUp || isVerified(partition, state, turn) ? LogTrust.SURE : LogTrust.UNSURE;
            isDamaged &= !isGivenUp;
        }
        return new LogSummary(
                brokerId,
                trust,
                isDamaged,
                log.logEndOffset(),
                log.highWatermark(),
                log.epochs().entries());
    }

    private boolean runsAlone(PartitionRegistration state) {
        return state.replicas().without(brokerId).filter(views::isActive).isEmpty();
    }

    private boolean isVerified(Partition partition, PartitionRegistration state, ShardTurn turn) {
        RemovalGuard guard = RemovalGuard.of(state, views.current().image().nodes());
        return partition.log().health().doubtedGaps().isEmpty()
                && partition.log().health().rebuild().isEmpty()
                && (!guard.mustVerify(brokerId) || verifierOf(partition, turn).verify(partition, state, turn));
    }

    private LogVerifier verifierOf(Partition partition, ShardTurn turn) {
        ShardWiring wiring = partitions.wiringOf(partition.name());
        int index = partitions.shards().indexOf(wiring.shard());
        if (verifiers[index] == null) {
            verifiers[index] = new LogVerifier(wiring.burst(), wiring.coldReads(), views);
            wiring.table().watch(verifiers[index], turn);
        }
        return verifiers[index];
    }

    private final class Describing implements PartitionQuery.Asking<PartitionId, Optional<LogReport>> {
        private final TopicsImage topics;

        Describing(TopicsImage topics) {
            this.topics = topics;
        }

        /** The log may grow until its shard knows that the leader has gone. */
        @Override
        public boolean isEarly(Partition partition, PartitionId id) {
            return partition.leadership().epoch() < id.in(topics).leaderEpoch();
        }

        @Override
        public Optional<LogReport> ask(Partition partition, PartitionId id, ShardTurn turn) {
            PartitionRegistration state = id.in(topics);
            if (!partition.isOf(id.topicId()) || partition.leadership().epoch() != state.leaderEpoch()) {
                return Optional.empty();
            }
            boolean handsOver = state.isHandingOver() && state.leader() == brokerId;
            HandOvers handOvers = partitions.wiringOf(partition.name()).handOvers();
            if (handsOver && !handOvers.isPaused(partition)) {
                // The controller would take a report as the end of the hand-over.
                return Optional.empty();
            }
            boolean isCatchingUp = handsOver && !handOvers.isReady(partition);
            return Optional.of(
                    new LogReport(id, state.partitionEpoch(), summaryOf(partition, state, turn), isCatchingUp));
        }
    }
}
