package io.ottla.broker.api;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** A mirror with two partitions, which a simulated broker leads alone. The test plays the source of the first. */
public final class MirroredTopic {
    public static final String NAME = "mirrored";

    public final SimulatedBroker broker = SimulatedBroker.start(1);
    private final TopicMirror.Source source = new TopicMirror.Source("old", 0, broker.nowMs(), Uuid.ZERO, "other");
    private final Uuid id;

    public MirroredTopic(String cleanupPolicy) {
        id = broker.createTopic(
                NAME,
                2,
                "cleanup.policy",
                cleanupPolicy,
                OttlaConfigKeys.MIRROR_SOURCE,
                source.text(),
                OttlaConfigKeys.MIRROR_STATE,
                TopicMirror.State.COPYING.id());
    }

    public Partition partition() {
        return broker.partition(NAME, 0);
    }

    /** Changes the state as the controller does. */
    public void moveTo(TopicMirror.State state) {
        broker.apply(new ConfigRecord()
                .resourceType((byte) 2)
                .resourceName(NAME)
                .name(OttlaConfigKeys.MIRROR_STATE)
                .value(state.id()));
        if (state == TopicMirror.State.PROMOTED) {
            broker.apply(new PartitionRecord()
                    .topicId(id)
                    .partitionId(0)
                    .replicas(List.of(SimulatedBroker.NODE_ID))
                    .isr(List.of(SimulatedBroker.NODE_ID))
                    .leader(SimulatedBroker.NODE_ID)
                    .leaderEpoch(source.promotedEpoch())
                    .partitionEpoch(1));
        }
        broker.publishWithoutSettling();
        broker.settle();
    }

    /** Runs a step on the partition's shard, and writes the batches that it has staged. */
    public <T> T onShard(BiFunction<Partition, ShardTurn, T> step) {
        ShardWiring wiring = broker.service.partitions().wiringOf(partition().name());
        List<T> results = new ArrayList<>();
        wiring.shard().sendEvenIfFull(turn -> {
            results.add(step.apply(partition(), turn));
            wiring.burst().touch(partition(), turn);
        });
        broker.settle();
        return results.getFirst();
    }
}
