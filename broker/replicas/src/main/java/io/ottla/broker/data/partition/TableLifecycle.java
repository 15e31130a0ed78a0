package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens, configures and closes the partitions of one {@link PartitionTable}. Owned by the shard. */
final class TableLifecycle implements PartitionLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(TableLifecycle.class);

    private final PartitionTable table;
    private final Map<TopicPartition, Hosted> hosted;
    private final PartitionKnowledge knowledge;
    private final List<LeadGate> gates = new ArrayList<>();

    /** @param hosted the table's own map, which this class changes */
    TableLifecycle(PartitionTable table, Map<TopicPartition, Hosted> hosted, PartitionKnowledge knowledge) {
        this.table = table;
        this.hosted = hosted;
        this.knowledge = knowledge;
    }

    @Override
    public void leadThrough(LeadGate gate) {
        gates.add(gate);
    }

    private Leadership admit(PartitionLog log, TopicSettings settings, Leadership decided) {
        Leadership admitted = decided;
        for (LeadGate gate : gates) {
            admitted = gate.admit(log, settings, admitted);
        }
        return admitted;
    }

    @Override
    public void opened(OpenedLog log, ShardTurn turn) {
        try {
            PartitionLog own = new PartitionLog(log.log(), log.settings().log(), table.environment());
            Leadership leadership = admit(own, log.settings(), log.leadership());
            opened(
                    new Partition(log.topicId(), own, log.settings(), leadership, log.highWatermark(), turn.steadyMs()),
                    turn);
        } catch (RuntimeException broken) {
            LOG.error("Could not bring {} online", log.log().partition(), broken);
            table.openingFailed(log.log().partition());
            table.failures().notOpened(log.log().partition(), OpeningFailure.lasting(broken.toString()));
        }
    }

    private void opened(Partition partition, ShardTurn turn) {
        if (!knowledge.canServe(partition.settings())) {
            // The setting was turned on while the log was being opened.
            table.openingFailed(partition.name());
            table.failures().becameTiered(partition, turn);
            return;
        }
        Hosted before = hosted.put(partition.name(), new Hosted.Online(partition));
        table.failures().forget(partition.name());
        partition.log().producers().countIn(table.environment().budget());
        table.watchers().opened(partition);
        takeOverIfPromoted(partition, turn);
        table.noteDelay(partition, turn);
        if (before instanceof Hosted.Opening opening) {
            opening.waiting().forEach(receiver -> table.find(partition.name(), receiver));
        }
        if (table.online(partition.name()) != partition) {
            // The first use of the log has failed.
            return;
        }
        table.noteCompacted(partition);
        table.replicated().note(partition, turn);
        table.handOvers().led(partition, turn);
        table.watchers().led(partition, turn);
        table.touch(partition, turn);
    }

    @Override
    public void openingFailed(TopicPartition name, ShardTurn turn) {
        table.openingFailed(name);
    }

    @Override
    public Optional<Partition> remove(TopicPartition name, Uuid topicId, ShardTurn turn) {
        Hosted before = hosted.get(name);
        if (before instanceof Hosted.Online online
                && !online.partition().topicId().equals(topicId)) {
            return Optional.empty();
        }
        hosted.remove(name);
        table.failures().forget(name);
        if (before instanceof Hosted.Opening opening) {
            opening.waiting().forEach(receiver -> receiver.missing(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        }
        if (before instanceof Hosted.Online online) {
            table.detach(online.partition(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, turn);
            return Optional.of(online.partition());
        }
        return Optional.empty();
    }

    @Override
    public void lead(TopicPartition name, Uuid topicId, TopicSettings settings, Leadership leadership, ShardTurn turn) {
        Partition partition = table.online(name);
        if (partition == null || !partition.topicId().equals(topicId)) {
            return;
        }
        if (!knowledge.canServe(settings)) {
            table.failures().becameTiered(partition, turn);
            return;
        }
        // The batches of the old leader epoch are written first. If this broker no longer leads, partition.lead() below
        // sends an error to the producers that still wait for an answer.
        table.failures().guarded(partition, turn, () -> {
            if (leadership.leads()
                    && leadership.epoch() != partition.leadership().epoch()) {
                // The new epoch begins at the log's end, so even a slow disk has to take the batches now.
                partition.writeStaged();
            }
            table.finish(partition, turn);
        });
        if (table.online(name) == partition) {
            partition.configure(settings);
            table.noteCompacted(partition);
            if (leadership.leads()
                    && leadership.replicated()
                    && !partition.leadership().leads()) {
                // No reader has seen the records that this broker copied as a follower.
                partition.log().coldReads().distrust();
            }
            Leadership before = partition.leadership();
            partition.lead(admit(partition.log(), settings, leadership), turn.steadyMs());
            if (!before.leads() || before.epoch() != partition.leadership().epoch()) {
                takeOverIfPromoted(partition, turn);
            }
            table.replicated().note(partition, turn);
            table.handOvers().led(partition, turn);
            table.watchers().led(partition, turn);
            table.early().led(name, partition.leadership().epoch());
            table.waits().changed(partition.name(), turn);
            table.touch(partition, turn);
        }
    }

    private void takeOverIfPromoted(Partition partition, ShardTurn turn) {
        if (partition.settings().mirror().isPresent() && !partition.settings().isReadOnly()) {
            new MirrorTakeover(table, partition, partition.leadership().epoch(), turn).run();
        }
    }

    @Override
    public void takeOffline(Path logDir, ShardTurn turn) {
        table.failures().takeOffline(logDir, turn);
    }

    @Override
    public void endWaits(ShardTurn turn) {
        table.waits().close(turn);
        table.replicated().endWaits(turn);
    }

    @Override
    public void stopFlushing(ShardTurn turn) {
        table.stopFlushing();
    }

    @Override
    public void closeAll(DiskWork threads, Runnable whenClosed, ShardTurn turn) {
        table.beginClosing();
        new LogCloser(table, threads, table.allOnline(), whenClosed).closeNext(turn);
    }

    @Override
    public Set<Path> leave(ShardTurn turn) {
        table.endClosing();
        hosted.forEach((name, entry) -> {
            if (entry instanceof Hosted.Online online) {
                online.partition().fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
                table.watchers().gone(name);
            } else if (entry instanceof Hosted.Opening opening) {
                opening.waiting().forEach(receiver -> receiver.missing(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            }
            table.waits().changed(name, turn);
        });
        return table.failures().unclosedDirs();
    }
}
