package io.ottla.broker.tier.export;

import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.shard.Waiting;
import io.ottla.broker.tier.TierListener;
import io.ottla.broker.tier.Tiering;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.ExportNote;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Writes a leader's uploads and deletions to the {@link KafkaSegmentTopic}, if the cluster has it. */
public record Exporter(Bucket bucket, ClusterViews views, BatchSender sender, LongSupplier clockMs)
        implements TierListener {
    private static final int RECORDS_PER_BATCH = 200;
    private static final long PATIENCE_MS = 30_000;

    public static void attach(Tiering tiering, ClusterViews views, BatchSender sender, LongSupplier clockMs) {
        tiering.listen(new Exporter(tiering.bucket(), views, sender, clockMs));
    }

    private Optional<TopicImage> topic() {
        return Optional.ofNullable(views.current().image().topics().topic(KafkaSegmentTopic.NAME));
    }

    @Override
    public Uuid recordId() {
        return topic().map(TopicImage::id).orElse(Uuid.ZERO);
    }

    @Override
    public void stored(List<RemoteSegment> segments, Waiting waiting) throws IOException {
        Optional<TopicImage> topic = topic();
        if (topic.isEmpty()) {
            return;
        }
        if (segments.getFirst().epochs().isEmpty()) {
            throw new IOException(
                    "Kafka takes no segment without leader epochs; delete the records from before Kafka 0.11");
        }
        var note = new ExportNote(
                bucket, segments.getFirst().partition(), topic.get().id());
        Set<Uuid> exported = note.read();
        List<ByteBuffer> values = segments.stream()
                .filter(segment -> !exported.contains(segment.id()))
                .flatMap(segment -> KafkaSegmentTopic.stored(segment).stream())
                .toList();
        if (!values.isEmpty()) {
            append(topic.get(), note.partition(), values, waiting);
            note.write(segments.stream().map(RemoteSegment::id).toList());
        }
    }

    @Override
    public void deleting(List<RemoteSegment> segments, Waiting waiting) throws IOException {
        Optional<TopicImage> topic = topic();
        if (topic.isEmpty()) {
            return;
        }
        var note = new ExportNote(
                bucket, segments.getFirst().partition(), topic.get().id());
        Set<Uuid> exported = note.read();
        segments.forEach(segment -> exported.remove(segment.id()));
        note.write(exported);
        List<ByteBuffer> values = segments.stream()
                .flatMap(segment -> KafkaSegmentTopic.deleted(segment, clockMs.getAsLong()).stream())
                .toList();
        append(topic.get(), note.partition(), values, waiting);
    }

    /** Appends the oldest segment first. Kafka takes the first one that it knows for the log's start. */
    private void append(TopicImage topic, RemotePartition tiered, List<ByteBuffer> values, Waiting waiting)
            throws IOException {
        int index = KafkaSegmentTopic.partitionFor(tiered, topic.partitions().size());
        var target = new BatchSender.Target(
                new TopicPartition(topic.name(), index),
                topic.id(),
                topic.partition(index).leader());
        for (int first = 0; first < values.size(); first += RECORDS_PER_BATCH) {
            BatchBuilder batch = new BatchBuilder();
            for (ByteBuffer value : values.subList(first, Math.min(values.size(), first + RECORDS_PER_BATCH))) {
                batch.append(clockMs.getAsLong(), null, value);
            }
            ErrorCode error = send(target, batch.build(), waiting);
            if (error != ErrorCode.NONE) {
                throw new IOException("the append to " + target.partition() + " has failed with " + error
                        + ". Check its replicas, and that the brokers' user may write to it");
            }
        }
    }

    private ErrorCode send(BatchSender.Target target, ByteBuffer batch, Waiting waiting) {
        CompletableFuture<ErrorCode> answer = new CompletableFuture<>();
        sender.send(target, batch, answer::complete);
        try {
            waiting.await(answer, PATIENCE_MS);
            return answer.join();
        } catch (InterruptedException | ExecutionException | TimeoutException unanswered) {
            return ErrorCode.REQUEST_TIMED_OUT;
        }
    }
}
