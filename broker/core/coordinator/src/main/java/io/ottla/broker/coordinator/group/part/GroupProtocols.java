package io.ottla.broker.coordinator.group.part;

import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.JoinGroupResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Carries a group's protocol and assignors from its coordinator to the handler of a refused JoinGroup, for the list of
 * refused clients. The response has no field for a message, so the words travel in a tagged field that the handler removes.
 */
public final class GroupProtocols {
    private static final int TAG = 0;
    private static final int ASSIGNORS_MAX = 5;

    private GroupProtocols() {}

    /** @param assignors those that all members of the group support */
    public static void addTo(JoinGroupResponse refusal, String protocolType, Collection<String> assignors) {
        String words = "the group has the protocol " + protocolType + " and the assignors "
                + assignors.stream().limit(ASSIGNORS_MAX).toList();
        refusal.unknownTaggedFields(List.of(new RawTaggedField(TAG, words.getBytes(StandardCharsets.UTF_8))));
    }

    /** Removes the words from a response. Empty if it has none. */
    public static Optional<String> takeFrom(JoinGroupResponse response) {
        Optional<String> words = response.unknownTaggedFields().stream()
                .findFirst()
                .map(field -> new String(field.data(), StandardCharsets.UTF_8));
        response.unknownTaggedFields(List.of());
        return words;
    }
}
