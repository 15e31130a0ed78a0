package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.producer.CopiedPast;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a promoted mirror for its own producers, in one leader epoch. Aborts the transactions that were open when
 * the copying ended, since their coordinators are at the source. Runs on the partition's shard.
 */
record MirrorTakeover(PartitionAppends appends, Partition partition, int leaderEpoch, ShardTurn turn) {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorTakeover.class);
    private static final int RETRY_MS = 500;
    /** In this version, a marker has the epoch of its transaction. */
    private static final short TRANSACTION_VERSION = 0;

    void run() {
        if (!partition.isOnline()
                || !partition.leadership().leads()
                || partition.leadership().epoch() != leaderEpoch) {
            return;
        }
        long copiedEnd = MirrorOffsets.copiedEnd(partition);
        List<ProducerView> open = partition.log().producers().inTransaction().stream()
                .filter(producer -> producer.transactionFirstOffset().orElseThrow() < copiedEnd)
                .toList();
        // A repair may bring back a marker.
        if (!(partition.log().health().mayLackRecords()
                && partition.leadership().replicated())) {
            open.forEach(this::abort);
        }
        boolean isRestore =
                partition.settings().mirror().filter(TopicMirror::isRestore).isPresent();
        partition.log().producers().takeOver(new CopiedPast(copiedEnd, isRestore), TopicMirror.PRODUCER_ID_MIN);
        if (!open.isEmpty()) {
            turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> run());
        }
    }

    private void abort(ProducerView producer) {
        var marker = new TransactionMarker(false, Math.max(0, producer.coordinatorEpoch()));
        ByteBuffer batch = marker.batch(producer.producerId(), producer.producerEpoch(), turn.nowMs());
        appends.appendMarker(partition, batch, TRANSACTION_VERSION, turn, reply -> {
            if (reply instanceof AppendReply.Acknowledged) {
                LOG.warn(
                        "{} has aborted the transaction from offset {}. Its end was not copied, so the source may have committed it",
                        partition,
                        producer.transactionFirstOffset().orElseThrow());
            }
        });
    }
}
