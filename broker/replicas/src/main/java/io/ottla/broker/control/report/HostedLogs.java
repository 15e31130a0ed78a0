package io.ottla.broker.control.report;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the logs of this broker, each on its shard. Any thread may call it. */
public record HostedLogs(Partitions partitions, int brokerId) implements LogReporter.Logs {
    private static final Logger LOG = LoggerFactory.getLogger(HostedLogs.class);

    @Override
    public void describe(List<PartitionId> wanted, TopicsImage topics, Consumer<List<LogReport>> then) {
        PartitionQuery<PartitionId, Optional<LogReport>> query = new PartitionQuery<>(
                partitions,
                id -> new TopicPartition(topics.topic(id.topicId()).name(), id.partition()),
                new Describing(topics, brokerId),
                error -> Optional.empty());
        query.start(
                wanted,
                reports ->
                        then.accept(reports.stream().flatMap(Optional::stream).toList()),
                failure -> LOG.error("Could not report logs to the active controller", failure));
    }

    private record Describing(TopicsImage topics, int brokerId)
            implements PartitionQuery.Asking<PartitionId, Optional<LogReport>> {
        /** The log may grow until its shard knows that the leader has gone. */
        @Override
        public boolean isEarly(Partition partition, PartitionId id) {
            return partition.leadership().epoch() < id.in(topics).leaderEpoch();
        }

        @Override
        public Optional<LogReport> ask(Partition partition, PartitionId id, ShardTurn turn) {
            if (!partition.isOf(id.topicId()) || isEarly(partition, id)) {
                return Optional.empty();
            }
            PartitionLog log = partition.log();
            LogSummary summary = new LogSummary(
                    brokerId,
                    log.health().trust(),
                    log.health().isDamaged(),
                    log.logEndOffset(),
                    log.highWatermark(),
                    log.epochs().entries());
            return Optional.of(new LogReport(id, id.in(topics).partitionEpoch(), summary));
        }
    }
}
