package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Coordination;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.OpenTransaction;
import io.ottla.broker.bin.field.OpenTransaction.Ending;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.message.DescribeProducersResponse.ProducerState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Ends the transactions whose markers did not reach the bin, as they have ended for their producers. The marker of old records
 * is in the topic that they come from. For a deleted topic, only the coordinator's log tells.
 */
record TransactionEnds(Bins bins, TopicMirror.Source source, RestoredLogs logs) {
    private static final int FETCH_BYTES = 1 << 20;

    /**
     * Returns the number of transactions that were aborted because nothing tells how they have ended.
     *
     * @param ends of each partition
     * @throws IOException while a producer may still commit, among other things
     */
    int run(Map<Integer, Long> ends, long nowMs) throws IOException {
        Map<LedPartition, List<ProducerState>> open = new LinkedHashMap<>();
        Map<OpenTransaction, Ending> endings = new LinkedHashMap<>();
        for (LedPartition log : logs.partitions()) {
            List<ProducerState> producers = LastingException.check(
                            "list the producers of " + log.partition(),
                            PartitionReads.producers(bins.brokers(), log, List.of()))
                    .activeProducers()
                    .stream()
                    .filter(producer -> producer.currentTxnStartOffset() >= 0)
                    .toList();
            if (!producers.isEmpty()) {
                open.put(log, producers);
                producers.forEach(producer -> endings.put(transactionOf(log, producer), Ending.UNKNOWN));
            }
        }
        if (origin().kind() == Kind.OLD_RECORDS && !open.isEmpty()) {
            findMarkers(ends, endings);
        }
        askCoordinators(endings);
        if (endings.containsValue(Ending.UNDECIDED)) {
            throw new IOException("a producer has yet to commit or abort a transaction with records of the topic");
        }
        for (var each : open.entrySet()) {
            LedPartition log = each.getKey();
            List<ByteBuffer> markers = each.getValue().stream()
                    .map(producer -> markerOf(producer, endings.get(transactionOf(log, producer)), nowMs))
                    .toList();
            logs.append(log, ends.get(log.partition().partition()), markers);
        }
        return Collections.frequency(endings.values(), Ending.UNKNOWN);
    }

    private Origin origin() {
        return Origin.of(source).orElseThrow();
    }

    private static OpenTransaction transactionOf(LedPartition log, ProducerState producer) {
        return new OpenTransaction(log.partition().partition(), producer.producerId(), producer.producerEpoch());
    }

    private static ByteBuffer markerOf(ProducerState producer, Ending ending, long nowMs) {
        return new TransactionMarker(ending == Ending.COMMITTED, Math.max(0, producer.coordinatorEpoch()))
                .batch(producer.producerId(), (short) producer.producerEpoch(), nowMs);
    }

    /** Reads those partitions of the former topic that go on where the restored ones end. */
    private void findMarkers(Map<Integer, Long> ends, Map<OpenTransaction, Ending> endings) throws IOException {
        var topic = Topics.one(bins.brokers(), origin().topic());
        if (!topic.isOk() || !topic.value().topicId().equals(origin().topicId())) {
            return;
        }
        List<LedPartition> live = LedPartition.allOf(topic.value());
        Map<TopicPartition, Long> starts =
                PartitionReads.offsets(bins.brokers(), LedPartition.byLeader(live), PartitionReads.EARLIEST);
        for (LedPartition log : live) {
            int index = log.partition().partition();
            Map<Long, OpenTransaction> wanted = new HashMap<>();
            endings.keySet().stream()
                    .filter(each -> each.partition() == index)
                    .forEach(each -> wanted.put(each.producerId(), each));
            if (!wanted.isEmpty() && !starts.containsKey(log.partition())) {
                throw new IOException(log.partition() + " does not tell its first offset");
            }
            if (!wanted.isEmpty() && starts.get(log.partition()) <= ends.get(index)) {
                search(log, starts.get(log.partition()), wanted, endings);
            }
        }
    }

    private void search(
            LedPartition log, long startOffset, Map<Long, OpenTransaction> wanted, Map<OpenTransaction, Ending> endings)
            throws IOException {
        for (long offset = startOffset; !wanted.isEmpty(); ) {
            PartitionReads.Fetched fetched = PartitionReads.fetch(bins.brokers(), log, offset, FETCH_BYTES);
            Reply.of(fetched.errorCode(), null)
                    .orThrow(reply -> "cannot read " + log.partition() + ": " + reply.reason());
            long before = offset;
            for (BatchCursor cursor = new BatchCursor(fetched.batches().orElseGet(() -> ByteBuffer.allocate(0)));
                    cursor.advance(); ) {
                RecordBatch batch = cursor.batch();
                offset = batch.nextOffset();
                if (batch.isControl() && batch.recordCount() > 0 && wanted.containsKey(batch.producerId())) {
                    endings.put(wanted.remove(batch.producerId()), commits(batch) ? Ending.COMMITTED : Ending.ABORTED);
                }
            }
            if (offset == before) {
                wanted.values().forEach(transaction -> endings.put(transaction, Ending.UNDECIDED));
                return;
            }
        }
    }

    private static boolean commits(RecordBatch marker) {
        try (RecordReader records = RecordReader.open(marker, FETCH_BYTES)) {
            return TransactionMarker.of(records.next()).commit();
        }
    }

    private void askCoordinators(Map<OpenTransaction, Ending> endings) throws IOException {
        List<OpenTransaction> unknown = endings.keySet().stream()
                .filter(each -> endings.get(each) == Ending.UNKNOWN)
                .toList();
        List<Coordination> answered = new ArrayList<>();
        for (BinField field : unknown.isEmpty() ? List.<BinField>of() : bins.fields()) {
            OpenTransaction.Answer answer = field.findEndings(origin(), source.createdMs(), unknown);
            answered.add(answer.coordinators());
            for (int i = 0; i < unknown.size(); i++) {
                endings.merge(unknown.get(i), answer.endings().get(i), BinaryOperator.minBy(Comparator.naturalOrder()));
            }
        }
        bins.requireAll(answered, "transaction");
    }
}
