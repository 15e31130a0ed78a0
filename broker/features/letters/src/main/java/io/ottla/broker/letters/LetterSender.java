package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sends the records of letters, each in the transaction that marks it as replayed. After a failure, it is of no use. */
public final class LetterSender {
    private static final int BATCH_BYTES_MAX = 256 << 10;

    /** No further batch joins a transaction after this time, so that it ends long before its timeout. */
    private static final long TRANSACTION_MS_MAX = 3_000;

    private static final String CLAIM_KEY = "claim";

    private final ClusterLink cluster;
    private final ProgressTopic topic;
    private final Uuid topicId;
    private final TransactionalWriter writer;
    private final Progress progress;

    /** Learns the fate of a record: its offset once it is committed, or the reason why the broker has refused it. */
    interface Listener {
        void ended(Outgoing outgoing, Reply<Long> outcome);
    }

    private interface Work<R> {
        R run() throws IOException;
    }

    /** Takes over from any other sender for these letters, and reads the progress. */
    public LetterSender(ClusterLink cluster, LetterTopic letters) throws IOException {
        this.cluster = cluster;
        this.topic = new ProgressTopic(cluster, letters);
        this.writer = new TransactionalWriter(cluster, topic.name());
        this.topicId = topic.createIfMissing();
        var claim = new BatchRecord(0, 0, UTF_8.encode(CLAIM_KEY), ByteBuffer.allocate(0), List.of());
        this.progress = topic.readThrough(topicId, inTransaction(() -> store(List.of(claim))));
        progress.dropBefore(letters.startOffsets());
    }

    public boolean hasSent(Position letter) {
        return progress.has(letter);
    }

    /** Returns the record's offset, or the reason why the broker has refused its content. */
    public Reply<Long> send(Outgoing outgoing) throws IOException {
        List<Reply<Long>> outcomes = new ArrayList<>();
        send(List.of(outgoing), (any, outcome) -> outcomes.add(outcome));
        return outcomes.getFirst();
    }

    /** The records of each target partition keep their order. */
    void send(List<Outgoing> all, Listener listener) throws IOException {
        Deque<List<Outgoing>> batches = new ArrayDeque<>();
        all.stream()
                .collect(Collectors.groupingBy(Outgoing::target, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(ofPartition -> batches.addAll(Parts.ofWeight(BATCH_BYTES_MAX, ofPartition, Outgoing::bytes)));
        while (!batches.isEmpty()) {
            inTransaction(() -> appendSome(batches))
                    .forEach(ended -> listener.ended(ended.outgoing(), ended.outcome()));
        }
    }

    private record Ended(Outgoing outgoing, Reply<Long> outcome) {}

    private List<Ended> appendSome(Deque<List<Outgoing>> batches) throws IOException {
        List<Ended> ended = new ArrayList<>();
        long begunMs = cluster.clock().steadyMs();
        do {
            List<Outgoing> batch = batches.removeFirst();
            Outgoing first = batch.getFirst();
            Reply<Long> reply = writer.append(
                    first.topicId(),
                    first.target(),
                    batch.stream().map(Outgoing::record).toList());
            if (reply.isOk()) {
                for (int index = 0; index < batch.size(); index++) {
                    progress.add(batch.get(index).letter());
                    ended.add(new Ended(batch.get(index), reply.with(reply.value() + index)));
                }
            } else if (batch.size() == 1) {
                ended.add(new Ended(first, reply));
            } else {
                // One bad record fails its batch, so the halves are tried until it stands alone.
                batches.addFirst(batch.subList(batch.size() / 2, batch.size()));
                batches.addFirst(batch.subList(0, batch.size() / 2));
            }
        } while (!batches.isEmpty() && cluster.clock().steadyMs() - begunMs < TRANSACTION_MS_MAX);
        for (List<BatchRecord> pages : Parts.ofWeight(BATCH_BYTES_MAX, progress.takeChanges(), Outgoing::bytesOf)) {
            store(pages);
        }
        return ended;
    }

    private long store(List<BatchRecord> records) throws IOException {
        return RefusedException.unless(
                "store the progress in " + topic.name(), writer.append(topicId, topic.partition(), records));
    }

    private <R> R inTransaction(Work<R> work) throws IOException {
        R result;
        try {
            result = work.run();
        } catch (IOException failure) {
            writer.abortAfter(failure);
            throw failure;
        }
        writer.end();
        return result;
    }
}
