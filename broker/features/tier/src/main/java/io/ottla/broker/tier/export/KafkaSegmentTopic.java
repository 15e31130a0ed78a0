package io.ottla.broker.tier.export;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.storage.RemoteLogSegmentMetadataRecord;
import io.ottla.wire.record.storage.RemoteLogSegmentMetadataUpdateRecord;
import java.nio.ByteBuffer;
import java.util.List;

/** The records of Kafka's topic of remote segments (KIP-405). They have no keys, and Kafka tolerates repeats. */
public final class KafkaSegmentTopic {
    public static final String NAME = "__remote_log_metadata";

    private static final byte FRAME_VERSION = 1;
    private static final byte VERSION = 0;
    private static final byte COPY_STARTED = 0;
    private static final byte COPY_FINISHED = 1;
    private static final byte DELETE_STARTED = 2;
    private static final byte DELETE_FINISHED = 3;

    private KafkaSegmentTopic() {}

    /** The partition of this topic in which Kafka looks for the segments of {@code tiered}. */
    static int partitionFor(RemotePartition tiered, int partitions) {
        Uuid id = tiered.topicId();
        int key = List.of(id.leastSignificantBits(), id.mostSignificantBits(), tiered.partition())
                .hashCode();
        return Partitioner.MURMUR2.partitionOf(
                ByteBuffer.allocate(Integer.BYTES).putInt(key).array(), partitions);
    }

    static List<ByteBuffer> stored(RemoteSegment segment) {
        var partition = new RemoteLogSegmentMetadataRecord.TopicIdPartitionEntry()
                .name(segment.partition().topic())
                .id(segment.partition().topicId())
                .partition(segment.partition().partition());
        var started = new RemoteLogSegmentMetadataRecord()
                .remoteLogSegmentId(new RemoteLogSegmentMetadataRecord.RemoteLogSegmentIdEntry()
                        .topicIdPartition(partition)
                        .id(segment.id()))
                .startOffset(segment.baseOffset())
                .endOffset(segment.nextOffset() - 1)
                .brokerId(segment.brokerId())
                .maxTimestampMs(segment.maxTimestampMs())
                .eventTimestampMs(segment.uploadedMs())
                .segmentLeaderEpochs(segment.epochs().stream()
                        .map(entry -> new RemoteLogSegmentMetadataRecord.SegmentLeaderEpochEntry()
                                .leaderEpoch(entry.epoch())
                                .offset(entry.startOffset()))
                        .toList())
                .segmentSizeInBytes(segment.sizeBytes())
                .customMetadata(null)
                .remoteLogSegmentState(COPY_STARTED)
                .txnIndexEmpty(!segment.hasAbortedTransactions());
        return List.of(framed(started), update(segment, COPY_FINISHED, segment.uploadedMs()));
    }

    static List<ByteBuffer> deleted(RemoteSegment segment, long nowMs) {
        return List.of(update(segment, DELETE_STARTED, nowMs), update(segment, DELETE_FINISHED, nowMs));
    }

    private static ByteBuffer update(RemoteSegment segment, byte state, long timeMs) {
        var partition = new RemoteLogSegmentMetadataUpdateRecord.TopicIdPartitionEntry()
                .name(segment.partition().topic())
                .id(segment.partition().topicId())
                .partition(segment.partition().partition());
        return framed(new RemoteLogSegmentMetadataUpdateRecord()
                .remoteLogSegmentId(new RemoteLogSegmentMetadataUpdateRecord.RemoteLogSegmentIdEntry()
                        .topicIdPartition(partition)
                        .id(segment.id()))
                .brokerId(segment.brokerId())
                .eventTimestampMs(timeMs)
                .customMetadata(null)
                .remoteLogSegmentState(state));
    }

    /** The frame is three varints, which here have one byte each. */
    private static ByteBuffer framed(ApiMessage message) {
        byte[] frame = {FRAME_VERSION, (byte) message.apiKey(), VERSION};
        ByteBuffer body = Encoder.encode(message, VERSION);
        return ByteBuffer.allocate(frame.length + body.remaining())
                .put(frame)
                .put(body)
                .flip();
    }
}
