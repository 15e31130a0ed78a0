package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.coordinator.share.StateEvent.Deletion;
import io.ottla.broker.coordinator.share.StateEvent.Snapshot;
import io.ottla.broker.coordinator.share.StateEvent.Update;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.record.share.ShareSnapshotKey;
import io.ottla.wire.record.share.ShareSnapshotValue;
import io.ottla.wire.record.share.ShareUpdateKey;
import io.ottla.wire.record.share.ShareUpdateValue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes the records of {@code __share_group_state}. */
final class StateRecords {
    private static final int VERSION = 0;

    private StateRecords() {}

    static CoordinatorRecord of(StateEvent event) {
        return switch (event) {
            case Update update -> CoordinatorRecord.of(updateKey(update.key()), value(update), VERSION);
            case Snapshot snapshot -> CoordinatorRecord.of(snapshotKey(snapshot.key()), value(snapshot), VERSION);
            case Deletion deletion -> CoordinatorRecord.tombstone(snapshotKey(deletion.key()));
        };
    }

    private static ShareSnapshotKey snapshotKey(SharePartitionKey key) {
        return new ShareSnapshotKey()
                .groupId(key.groupId())
                .topicId(key.topicId())
                .partition(key.partition());
    }

    private static ShareUpdateKey updateKey(SharePartitionKey key) {
        return new ShareUpdateKey()
                .groupId(key.groupId())
                .topicId(key.topicId())
                .partition(key.partition());
    }

    private static ShareSnapshotValue value(Snapshot snapshot) {
        Progress progress = snapshot.progress();
        return new ShareSnapshotValue()
                .snapshotEpoch(snapshot.epoch())
                .stateEpoch(snapshot.stateEpoch())
                .leaderEpoch(progress.leaderEpoch())
                .unknownTaggedFields(OwnField.of(progress.logEpoch()))
                .startOffset(progress.startOffset())
                .deliveryCompleteCount(progress.deliveryCompleteCount())
                .createTimestamp(snapshot.createdMs())
                .writeTimestamp(snapshot.writtenMs())
                .stateBatches(progress.batches().stream()
                        .map(batch -> new ShareSnapshotValue.StateBatch()
                                .firstOffset(batch.firstOffset())
                                .lastOffset(batch.lastOffset())
                                .deliveryState(batch.deliveryState())
                                .deliveryCount(batch.deliveryCount()))
                        .toList());
    }

    private static ShareUpdateValue value(Update update) {
        Progress progress = update.progress();
        return new ShareUpdateValue()
                .snapshotEpoch(update.snapshotEpoch())
                .leaderEpoch(progress.leaderEpoch())
                .unknownTaggedFields(OwnField.of(progress.logEpoch()))
                .startOffset(progress.startOffset())
                .deliveryCompleteCount(progress.deliveryCompleteCount())
                .stateBatches(progress.batches().stream()
                        .map(batch -> new ShareUpdateValue.StateBatch()
                                .firstOffset(batch.firstOffset())
                                .lastOffset(batch.lastOffset())
                                .deliveryState(batch.deliveryState())
                                .deliveryCount(batch.deliveryCount()))
                        .toList());
    }

    /**
     * Decodes a record into its event; empty when the record's type is unknown.
     *
     * @param value null for a tombstone
     * @throws MalformedMessage when the record is unreadable
     */
    static Optional<StateEvent> read(ByteBuffer key, ByteBuffer value) {
        WireReader in = new WireReader(key.duplicate());
        short type = in.readInt16();
        if (type == ShareSnapshotKey.API_KEY) {
            ShareSnapshotKey read = ShareSnapshotKey.read(in, VERSION);
            var share = new SharePartitionKey(read.groupId(), read.topicId(), read.partition());
            return Optional.of(value == null ? new Deletion(share) : snapshot(share, value));
        }
        if (type == ShareUpdateKey.API_KEY && value != null) {
            ShareUpdateKey read = ShareUpdateKey.read(in, VERSION);
            return Optional.of(update(new SharePartitionKey(read.groupId(), read.topicId(), read.partition()), value));
        }
        return Optional.empty();
    }

    private static Snapshot snapshot(SharePartitionKey key, ByteBuffer bytes) {
        ShareSnapshotValue value = ShareSnapshotValue.read(afterVersion(bytes), VERSION);
        List<StateBatch> batches = value.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                .toList();
        var progress = new Progress(
                value.leaderEpoch(),
                OwnField.in(value.unknownTaggedFields()),
                value.startOffset(),
                value.deliveryCompleteCount(),
                StateBatches.tidy(batches, value.startOffset()));
        return new Snapshot(
                key,
                value.snapshotEpoch(),
                value.stateEpoch(),
                progress,
                value.createTimestamp(),
                value.writeTimestamp());
    }

    private static Update update(SharePartitionKey key, ByteBuffer bytes) {
        ShareUpdateValue value = ShareUpdateValue.read(afterVersion(bytes), VERSION);
        List<StateBatch> batches = value.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                .toList();
        var progress = new Progress(
                value.leaderEpoch(),
                OwnField.in(value.unknownTaggedFields()),
                value.startOffset(),
                value.deliveryCompleteCount(),
                StateBatches.tidy(batches, value.startOffset()));
        return new Update(key, value.snapshotEpoch(), progress);
    }

    private static WireReader afterVersion(ByteBuffer value) {
        WireReader in = new WireReader(value.duplicate());
        short version = in.readInt16();
        if (version != VERSION) {
            throw new MalformedMessage(
                    "a record has version " + version + ", but only version " + VERSION + " is supported");
        }
        return in;
    }
}
