package io.ottla.broker.api.topic;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.CreatePartitionsRequest;
import java.util.List;

/** Ottla's own, empty tagged field in a CreatePartitions request, by which a mirror follows its source. */
public final class GrowthField {
    private static final int TAG = PrivateTags.GROWTH;

    private GrowthField() {}

    public static CreatePartitionsRequest addTo(CreatePartitionsRequest request) {
        return request.unknownTaggedFields(List.of(new RawTaggedField(TAG, new byte[0])));
    }

    static boolean isIn(CreatePartitionsRequest request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }
}
