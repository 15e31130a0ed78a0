package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorKind;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;

/** Describes share coordinators to the coordinator runtime. */
final class ShareStateKind implements CoordinatorKind<StateCommand, StateEvent, StateAnswer<?>> {
    private final ShareCoordinatorSettings settings;
    private final Predicate<SharePartitionKey> exists;

    /** @param exists tells if the cluster has the partition */
    ShareStateKind(ShareCoordinatorSettings settings, Predicate<SharePartitionKey> exists) {
        this.settings = settings;
        this.exists = exists;
    }

    @Override
    public String topic() {
        return ShareCoordinators.TOPIC;
    }

    @Override
    public int partitionsByDefault() {
        return settings.topicPartitions();
    }

    @Override
    public StateKind stateKind() {
        return StateKind.GROUPS;
    }

    @Override
    public Compression compression() {
        return settings.compression();
    }

    @Override
    public int commitTimeoutMs() {
        return settings.commitTimeoutMs();
    }

    @Override
    public ShareStateMachine newMachine(int partition) {
        return new ShareStateMachine(settings, exists);
    }

    @Override
    public Optional<StateEvent> read(ByteBuffer key, ByteBuffer value) {
        return StateRecords.read(key, value);
    }

    /** With an older state, some records are delivered again. That is better than a queue that stands still. */
    @Override
    public boolean canLoseRecords() {
        return true;
    }

    @Override
    public StateCommand clusterChanged(ClusterImage image, Optional<ImageDelta> delta) {
        return new StateCommand.ClusterChanged(delta.isPresent()
                && delta.get().topics().values().stream().anyMatch(ImageDelta.Deleted.class::isInstance));
    }

    @Override
    public void carryOut(Effect effect, EffectOrigin<StateCommand> origin) {
        origin.deleteRecordsBefore(((ShareStateMachine.Prune) effect).logStartOffset());
    }
}
