package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, configures and closes the partitions of one {@link PartitionTable}. Each of these changes concerns most objects
 * of the shard, so this class alone keeps the {@link ShardWiring}. Owned by the shard.
 */
final class TableLifecycle implements PartitionLifecycle, PartitionTable.Departure {
    private static final Logger LOG = LoggerFactory.getLogger(TableLifecycle.class);

    private final PartitionTable table;
    private final ShardWiring wiring;
    private final PartitionKnowledge knowledge;
    private final List<LeadGate> gates = new ArrayList<>();

    TableLifecycle(ShardWiring wiring, PartitionKnowledge knowledge) {
        this.table = wiring.table();
        this.wiring = wiring;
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
            PartitionLog own = new PartitionLog(log.log(), log.settings().log(), wiring.environment());
            Leadership leadership = admit(own, log.settings(), log.leadership());
            opened(
                    new Partition(log.topicId(), own, log.settings(), leadership, log.highWatermark(), turn.steadyMs()),
                    turn);
        } catch (RuntimeException broken) {
            LOG.error("Could not bring {} online", log.log().partition(), broken);
            table.openingFailed(log.log().partition());
            wiring.failures().notOpened(log.log().partition(), OpeningFailure.lasting(broken.toString()));
        }
    }

    private void opened(Partition partition, ShardTurn turn) {
        if (!knowledge.canServe(partition.settings())) {
            // The setting was turned on while the log was being opened.
            table.openingFailed(partition.name());
            wiring.failures().becameTiered(partition, turn);
            return;
        }
        List<PartitionReceiver> waiting = table.add(partition);
        wiring.failures().forget(partition.name());
        partition.log().producers().countIn(wiring.environment().budget());
        table.watchers().opened(partition);
        takeOverIfPromoted(partition, turn);
        wiring.delayed().note(partition, turn);
        waiting.forEach(receiver -> table.find(partition.name(), receiver));
        if (!partition.isOnline()) {
            // The first use of the log has failed.
            return;
        }
        table.noteCompacted(partition);
        wiring.replicated().note(partition, turn);
        wiring.handOvers().led(partition, turn);
        table.watchers().led(partition, turn);
        wiring.burst().touch(partition, turn);
    }

    @Override
    public void openingFailed(TopicPartition name) {
        table.openingFailed(name);
    }

    @Override
    public Optional<Partition> remove(TopicPartition name, Uuid topicId, ShardTurn turn) {
        if (table.isOfOtherTopic(name, topicId)) {
            return Optional.empty();
        }
        wiring.failures().forget(name);
        return table.remove(name, turn);
    }

    @Override
    public void left(Partition partition, ErrorCode error, ShardTurn turn) {
        partition.log().producers().endCounting();
        wiring.burst().forget(partition);
        wiring.replicated().forget(partition);
        wiring.handOvers().forget(partition);
        wiring.delayed().forget(partition);
        wiring.retention().futureRecords().forget(partition.name());
        partition.fail(error);
        table.watchers().gone(partition.name());
        wiring.waits().changed(partition.name(), turn);
    }

    @Override
    public void lead(TopicPartition name, Uuid topicId, TopicSettings settings, Leadership leadership, ShardTurn turn) {
        Partition partition = table.online(name);
        if (partition == null || !partition.topicId().equals(topicId)) {
            return;
        }
        if (!knowledge.canServe(settings)) {
            wiring.failures().becameTiered(partition, turn);
            return;
        }
        // The batches of the old leader epoch are written first. If this broker no longer leads, partition.lead() below
        // sends an error to the producers that still wait for an answer.
        wiring.failures().guarded(partition, turn, () -> {
            if (leadership.leads()
                    && leadership.epoch() != partition.leadership().epoch()) {
                // The new epoch begins at the log's end, so even a slow disk has to take the batches now.
                partition.writeStaged();
            }
            wiring.burst().finishNow(partition, turn);
        });
        if (partition.isOnline()) {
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
            wiring.replicated().note(partition, turn);
            wiring.handOvers().led(partition, turn);
            table.watchers().led(partition, turn);
            wiring.early().led(name, partition.leadership().epoch());
            wiring.waits().changed(partition.name(), turn);
            wiring.burst().touch(partition, turn);
        }
    }

    private void takeOverIfPromoted(Partition partition, ShardTurn turn) {
        if (partition.settings().mirror().isPresent() && !partition.settings().isReadOnly()) {
            new MirrorTakeover(
                            wiring.appends(), partition, partition.leadership().epoch(), turn)
                    .run();
        }
    }

    @Override
    public void takeOffline(Path logDir, ShardTurn turn) {
        wiring.failures().takeOffline(logDir, turn);
    }

    @Override
    public void endWaits(ShardTurn turn) {
        wiring.waits().close(turn);
        wiring.replicated().endWaits(turn);
    }

    @Override
    public void stopFlushing(ShardTurn turn) {
        wiring.stopBackgroundWork();
    }

    @Override
    public void closeAll(DiskWork threads, Runnable whenClosed, ShardTurn turn) {
        table.beginClosing();
        wiring.delayed().stop();
        new LogCloser(
                        table.shard(),
                        wiring.failures(),
                        wiring.dirtyCheckpoints(),
                        threads,
                        table.allOnline(),
                        whenClosed)
                .closeNext(turn);
    }

    @Override
    public Set<Path> leave(ShardTurn turn) {
        table.close(name -> wiring.waits().changed(name, turn));
        return wiring.failures().unclosedDirs();
    }
}
