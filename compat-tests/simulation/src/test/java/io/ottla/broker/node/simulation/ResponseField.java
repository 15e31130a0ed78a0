package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import io.ottla.wire.message.VoteResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A number in the responses between nodes that {@link BitFlips} can change. */
enum ResponseField {
    LOG_START,
    HIGH_WATERMARK,
    LAST_STABLE_OFFSET,
    DIVERGING_EPOCH,
    DIVERGING_OFFSET,
    BASE_OFFSET,
    BATCH_EPOCH,
    /** The result of ListOffsets. */
    LISTED_OFFSET,
    /** The result of OffsetForLeaderEpoch. */
    EPOCH_END,
    LEADER_ID,
    LEADER_EPOCH,
    /** The offset and the epoch that name a snapshot. */
    SNAPSHOT_ID,
    /** The position of a snapshot's piece, and the snapshot's size. */
    SNAPSHOT_POSITION,
    SNAPSHOT_BYTES;

    private static final String METADATA_LOG = Uuid.METADATA_TOPIC + "-0";

    /** One occurrence of a field in a response. {@code bits} is its size. */
    record Place(long value, int bits, LongConsumer setter) {
        void flip(int bit) {
            setter.accept(value ^ (1L << bit));
        }
    }

    /** The occurrences of this field in a response, by partition. A tagged field that is unset does not occur. */
    Map<String, List<Place>> placesIn(ApiMessage response) {
        Map<String, List<Place>> places = new LinkedHashMap<>();
        BiConsumer<String, Stream<Place>> add = (partition, found) -> places.put(partition, found.toList());
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.responses()) {
                topic.partitions().forEach(data -> add.accept(topic.topicId() + "-" + data.partitionIndex(), in(data)));
            }
        } else if (response instanceof ListOffsetsResponse listed && this == LISTED_OFFSET) {
            for (var topic : listed.topics()) {
                for (var data : topic.partitions()) {
                    places.put(
                            topic.name() + "-" + data.partitionIndex(), List.of(ofLong(data.offset(), data::offset)));
                }
            }
        } else if (response instanceof OffsetForLeaderEpochResponse ends && this == EPOCH_END) {
            for (var topic : ends.topics()) {
                for (var data : topic.partitions()) {
                    places.put(
                            topic.topic() + "-" + data.partition(), List.of(ofLong(data.endOffset(), data::endOffset)));
                }
            }
        } else if (response instanceof FetchSnapshotResponse snapshot) {
            snapshot.topics()
                    .forEach(topic -> topic.partitions().forEach(piece -> add.accept(METADATA_LOG, in(piece))));
        } else if (response instanceof VoteResponse vote) {
            vote.topics().forEach(topic -> topic.partitions().forEach(data -> add.accept(METADATA_LOG, in(data))));
        }
        return places;
    }

    private Stream<Place> in(VoteResponse.PartitionData vote) {
        return Stream.concat(
                as(LEADER_ID, ofInt(vote.leaderId(), vote::leaderId)),
                as(LEADER_EPOCH, ofInt(vote.leaderEpoch(), vote::leaderEpoch)));
    }

    private Stream<Place> in(FetchResponse.PartitionData data) {
        FetchResponse.EpochEndOffset diverging = data.divergingEpoch();
        FetchResponse.LeaderIdAndEpoch leader = data.currentLeader();
        FetchResponse.SnapshotId snapshot = data.snapshotId();
        return switch (this) {
            case LOG_START -> Stream.of(ofLong(data.logStartOffset(), data::logStartOffset));
            case HIGH_WATERMARK -> Stream.of(ofLong(data.highWatermark(), data::highWatermark));
            case LAST_STABLE_OFFSET -> Stream.of(ofLong(data.lastStableOffset(), data::lastStableOffset));
            case DIVERGING_EPOCH -> ifSet(diverging.epoch(), ofInt(diverging.epoch(), diverging::epoch));
            case DIVERGING_OFFSET -> ifSet(diverging.epoch(), ofLong(diverging.endOffset(), diverging::endOffset));
            case BASE_OFFSET -> inBatches(data, batch -> ofLong(batch.baseOffset(), batch::stampBaseOffset));
            case BATCH_EPOCH -> inBatches(data, batch -> ofInt(batch.partitionLeaderEpoch(), batch::stampLeaderEpoch));
            case LEADER_ID -> ifSet(leader.leaderEpoch(), ofInt(leader.leaderId(), leader::leaderId));
            case LEADER_EPOCH -> ifSet(leader.leaderEpoch(), ofInt(leader.leaderEpoch(), leader::leaderEpoch));
            case SNAPSHOT_ID ->
                ifSet(
                        snapshot.epoch(),
                        ofLong(snapshot.endOffset(), snapshot::endOffset),
                        ofInt(snapshot.epoch(), snapshot::epoch));
            case LISTED_OFFSET, EPOCH_END, SNAPSHOT_POSITION, SNAPSHOT_BYTES -> Stream.empty();
        };
    }

    private Stream<Place> in(FetchSnapshotResponse.PartitionSnapshot piece) {
        FetchSnapshotResponse.SnapshotId id = piece.snapshotId();
        FetchSnapshotResponse.LeaderIdAndEpoch leader = piece.currentLeader();
        if (this == SNAPSHOT_BYTES && piece.unalignedRecords() instanceof BufferRecords records) {
            ByteBuffer bytes = records.buffer();
            return IntStream.range(bytes.position(), bytes.limit())
                    .mapToObj(at -> new Place(bytes.get(at), Byte.SIZE, value -> bytes.put(at, (byte) value)));
        }
        return Stream.of(
                        as(SNAPSHOT_ID, ofLong(id.endOffset(), id::endOffset), ofInt(id.epoch(), id::epoch)),
                        as(
                                SNAPSHOT_POSITION,
                                ofLong(piece.position(), piece::position),
                                ofLong(piece.size(), piece::size)),
                        as(LEADER_ID, ofInt(leader.leaderId(), leader::leaderId)),
                        as(LEADER_EPOCH, ofInt(leader.leaderEpoch(), leader::leaderEpoch)))
                .flatMap(places -> places);
    }

    private Stream<Place> as(ResponseField field, Place... places) {
        return this == field ? Stream.of(places) : Stream.empty();
    }

    private static Stream<Place> ifSet(int epoch, Place... places) {
        return epoch >= 0 ? Stream.of(places) : Stream.empty();
    }

    private static Stream<Place> inBatches(FetchResponse.PartitionData data, Function<RecordBatch, Place> field) {
        List<Place> places = new ArrayList<>();
        if (data.records() instanceof BufferRecords records) {
            ByteBuffer bytes = records.buffer();
            // A leader may send damage from its disk, so the lengths cannot be trusted.
            for (int at = bytes.position();
                    at >= 0 && bytes.limit() - at >= RecordBatch.HEADER_SIZE;
                    at += Math.max(
                            RecordBatch.HEADER_SIZE, RecordBatch.at(bytes, at).sizeInBytes())) {
                places.add(field.apply(RecordBatch.at(bytes, at)));
            }
        }
        return places.stream();
    }

    private static Place ofLong(long value, LongConsumer setter) {
        return new Place(value, Long.SIZE, setter);
    }

    private static Place ofInt(int value, IntConsumer setter) {
        return new Place(value, Integer.SIZE, changed -> setter.accept((int) changed));
    }
}
