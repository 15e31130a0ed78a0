package io.ottla.broker.peer.client;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.CreateAclsRequest;
import java.util.List;

/** Ottla's own, empty tagged field in a CreateAcls request, by which the controller stores any host. */
public final class UncheckedHostsField {
    private static final int TAG = PrivateTags.UNCHECKED_HOSTS;

    private UncheckedHostsField() {}

    static CreateAclsRequest addTo(CreateAclsRequest request) {
        return request.unknownTaggedFields(List.of(new RawTaggedField(TAG, new byte[0])));
    }

    public static boolean isIn(CreateAclsRequest request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == TAG);
    }
}
