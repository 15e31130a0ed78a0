package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Consumer groups identify topics by ids, and the classic protocol by names. This class translates lists of partitions
 * between the two. Leaves out unknown topics.
 */
public final class ClassicPartitions {
    private ClassicPartitions() {}

    public static ReportedPartitions owned(ConsumerProtocolSubscription subscription, TopicsView topics) {
        List<ReportedPartitions.OfTopic> owned = new ArrayList<>();
        subscription
                .ownedPartitions()
                .forEach(topic -> topics.byName(topic.topic())
                        .ifPresent(found -> owned.add(new ReportedPartitions.OfTopic(found.id(), topic.partitions()))));
        return new ReportedPartitions(owned);
    }

    public static PartitionSet assigned(ConsumerProtocolAssignment assignment, TopicsView topics) {
        PartitionSet.Builder assigned = new PartitionSet.Builder();
        assignment
                .assignedPartitions()
                .forEach(topic -> topics.byName(topic.topic())
                        .ifPresent(found -> assigned.addAll(found.id(), topic.partitions())));
        return assigned.build();
    }

    public static ByteBuffer write(PartitionSet assigned, int version, TopicsView topics) {
        return write(assigned.topics(), assigned::of, version, topics);
    }

    public static ByteBuffer write(HeldPartitions assigned, int version, TopicsView topics) {
        return write(assigned.epochs().keySet(), assigned::of, version, topics);
    }

    /**
     * Encodes an assignment. The first two bytes are its version.
     *
     * @param version the version of the subscription that the member sent; lowered if it is too new for Ottla
     */
    private static ByteBuffer write(
            Set<Uuid> ids, Function<Uuid, List<Integer>> partitions, int version, TopicsView topics) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        for (Uuid id : ids) {
            topics.byId(id)
                    .ifPresent(topic -> assignment
                            .assignedPartitions()
                            .add(new ConsumerProtocolAssignment.TopicPartition()
                                    .topic(topic.name())
                                    .partitions(partitions.apply(id))));
        }
        int written = Math.min(version, ConsumerProtocolAssignment.HIGHEST_VERSION);
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + assignment.size(written));
        bytes.putShort((short) written);
        assignment.write(new WireWriter(bytes), written);
        return bytes.flip();
    }
}
