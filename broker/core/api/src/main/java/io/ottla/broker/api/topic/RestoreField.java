package io.ottla.broker.api.topic;

import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Ottla's own tagged field in a CreateTopics request for one topic, which makes it a restore or a mirror.
 *
 * <pre>
 *    0 topicId         uuid
 *   16 leaderEpoch     int32
 *   20 nextProducerId  int64
 *   28 partitions      int32
 * </pre>
 *
 * <p>The request itself asks for 0 partitions. So a controller that does not know the field refuses it. A request with
 * assignments has one more byte in the field, since releases up to 1.4.0 would ignore them.
 */
public record RestoreField(RestoreTopic.Origin origin, int partitions) {

    private static final int TAG = PrivateTags.RESTORE;
    private static final int BYTES = 32;

    public CreateTopicsRequest requestFor(CreatableTopic topic) {
        ByteBuffer data = ByteBuffer.allocate(bytesFor(topic))
                .putLong(origin.id().mostSignificantBits())
                .putLong(origin.id().leastSignificantBits())
                .putInt(origin.leaderEpoch())
                .putLong(origin.nextProducerId())
                .putInt(partitions);
        return new CreateTopicsRequest()
                .topics(List.of(topic.numPartitions(0)))
                .unknownTaggedFields(List.of(new RawTaggedField(TAG, data.array())));
    }

    private static int bytesFor(CreatableTopic topic) {
        return topic.assignments().isEmpty() ? BYTES : BYTES + 1;
    }

    /** Empty for an ordinary request. */
    static Optional<RestoreField> in(CreateTopicsRequest request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG
                    && request.topics().size() == 1
                    && field.data().length == bytesFor(request.topics().getFirst())) {
                ByteBuffer data = ByteBuffer.wrap(field.data());
                Uuid id = new Uuid(data.getLong(), data.getLong());
                return Optional.of(
                        new RestoreField(new RestoreTopic.Origin(id, data.getInt(), data.getLong()), data.getInt()));
            }
        }
        return Optional.empty();
    }

    RestoreTopic command(CreateTopics.NewTopic asked, boolean validateOnly) {
        var topic = new CreateTopics.NewTopic(
                asked.name(), partitions, asked.replicationFactor(), asked.assignments(), asked.configs());
        return new RestoreTopic(topic, origin, validateOnly);
    }
}
