package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** Looks for orphans in the partitions that one shard leads, in rounds, and ends them. Owned by the shard. */
final class ShardOrphans {

    /** Most transactions end before anyone is asked about them. */
    private static final int ROUNDS_BEFORE_QUESTION = 2;

    /** A coordinator on Kafka never answers. So a producer waits only this long for the end of its earlier transaction. */
    private static final long ROUNDS_OF_PURSUIT = 6;

    private final PartitionTable table;
    private final TransactionSettings settings;
    private final AllCoordinators coordinators;
    private final MarkerWriter markers;
    private final OrphanReport report;
    private final Suspects suspects = new Suspects();
    private boolean isAsking;

    ShardOrphans(
            PartitionTable table,
            TransactionSettings settings,
            AllCoordinators coordinators,
            MarkerWriter markers,
            OrphanReport report) {
        this.table = table;
        this.settings = settings;
        this.coordinators = coordinators;
        this.markers = markers;
        this.report = report;
    }

    /** Runs a round, and sets the timer for the next. */
    void round(ShardTurn turn) {
        long intervalMs = settings.overdueCheckIntervalMs();
        turn.timers().at(turn.nowMs() + intervalMs, nowMs -> round(turn));
        suspects.see(findOpen(), turn.steadyMs());
        long patienceMs = ROUNDS_BEFORE_QUESTION * intervalMs;
        report.update(suspects.unclaimedFor(patienceMs + settings.timeoutMaxMs(), turn.steadyMs()), turn.steadyMs());
        ask(suspects.unclaimedFor(patienceMs, turn.steadyMs()), turn);
    }

    /** See {@link Orphans#pursue}. */
    boolean pursue(Partition partition, long producerId, ShardTurn turn) {
        if (!partition.leadership().leads() || partition.settings().isReadOnly()) {
            return false;
        }
        OpenTransaction orphan = identify(
                partition, partition.log().producers().producer(producerId).orElseThrow());
        long pursuedMs = turn.steadyMs() - suspects.leftBehind(orphan, turn.steadyMs());
        if (pursuedMs >= ROUNDS_OF_PURSUIT * settings.overdueCheckIntervalMs()) {
            return false;
        }
        if (!isAsking) {
            ask(suspects.allLeftBehind(), turn);
        }
        return true;
    }

    private void ask(List<OpenTransaction> transactions, ShardTurn turn) {
        List<OpenTransaction> due = transactions.stream()
                .filter(this::mayEnd)
                .limit(Inquiry.QUESTIONS_MAX)
                .toList();
        if (!due.isEmpty() && !isAsking) {
            isAsking = true;
            coordinators.ask(
                    due.stream().map(this::question).toList(), table.shard(), verdicts -> judged(due, verdicts, turn));
        }
    }

    private Question question(OpenTransaction open) {
        ProducerView producer = table.online(open.partition())
                .log()
                .producers()
                .producer(open.producer().id())
                .orElseThrow();
        return new Question(
                open.partition(),
                open.leaderEpoch(),
                open.producer(),
                producer.lastTimestampMs(),
                suspects.isDisowned(open));
    }

    private List<OpenTransaction> findOpen() {
        List<OpenTransaction> open = new ArrayList<>();
        for (Partition partition : table.allUnsorted()) {
            // The transactions of a mirror have their coordinators at its source.
            if (partition.leadership().leads() && !partition.settings().isReadOnly()) {
                for (ProducerView producer : partition.log().producers().inTransaction()) {
                    open.add(identify(partition, producer));
                }
            }
        }
        return open;
    }

    private static OpenTransaction identify(Partition partition, ProducerView producer) {
        return new OpenTransaction(
                partition.name(),
                partition.leadership().epoch(),
                new ProducerIdAndEpoch(producer.producerId(), producer.producerEpoch()),
                producer.coordinatorEpoch(),
                producer.transactionFirstOffset().orElseThrow());
    }

    /** True if the transaction is still open, and no repair may bring back its marker. */
    private boolean mayEnd(OpenTransaction transaction) {
        Partition partition = table.online(transaction.partition());
        return partition != null
                && !partition.log().health().mayLackRecords(transaction.firstOffset(), Long.MAX_VALUE)
                && partition
                        .log()
                        .producers()
                        .producer(transaction.producer().id())
                        .filter(producer -> producer.transactionFirstOffset().isPresent())
                        .filter(producer -> identify(partition, producer).equals(transaction))
                        .isPresent();
    }

    private void judged(List<OpenTransaction> asked, List<Verdict> verdicts, ShardTurn turn) {
        isAsking = false;
        for (int place = 0; place < asked.size(); place++) {
            OpenTransaction transaction = asked.get(place);
            suspects.judged(transaction, verdicts.get(place), turn.steadyMs());
            switch (verdicts.get(place)) {
                case COMMIT -> end(transaction, true);
                case ABORT, UNKNOWN -> end(transaction, false);
                case CLAIMED, UNSURE, DISOWNED -> {}
            }
        }
    }

    /** If the marker is refused, the next round asks again. */
    private void end(OpenTransaction orphan, boolean commits) {
        if (mayEnd(orphan)) {
            List<TopicPartition> target = List.of(orphan.partition());
            markers.write(orphan.marker(commits), target, (partition, error) -> {
                if (error == ErrorCode.NONE) {
                    table.shard().sendEvenIfFull(later -> report.ended(orphan, commits, later.steadyMs()));
                }
            });
        }
    }
}
