package io.ottla.broker.control.link;

import io.ottla.controller.access.UserGroups;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.EnvelopeRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells the active controller the groups of a client, in a tagged field of the Envelope around the client's request.
 *
 * <p>Kafka and Ottla up to 1.3.0 ignore the field, and so refuse what only a group may do. What a group is denied never
 * reaches them, since the broker checks each request before it forwards the request.
 *
 * <pre>
 *   for each group:  length in two bytes │ name in UTF-8
 * </pre>
 */
public final class UserGroupsField {
    private UserGroupsField() {}

    /** Returns no field for a client without groups. */
    public static List<RawTaggedField> of(UserGroups groups) {
        if (groups.isEmpty()) {
            return List.of();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String name : groups.names()) {
            byte[] encoded = name.getBytes(StandardCharsets.UTF_8);
            bytes.write(encoded.length >> Byte.SIZE);
            bytes.write(encoded.length);
            bytes.writeBytes(encoded);
        }
        return List.of(new RawTaggedField(PrivateTags.USER_GROUPS, bytes.toByteArray()));
    }

    /** Returns empty if the field cannot be read. */
    public static Optional<UserGroups> in(EnvelopeRequest envelope) {
        return envelope.unknownTaggedFields().stream()
                .filter(field -> field.tag() == PrivateTags.USER_GROUPS)
                .findFirst()
                .map(field -> read(ByteBuffer.wrap(field.data())))
                .orElse(Optional.of(UserGroups.NONE));
    }

    private static Optional<UserGroups> read(ByteBuffer bytes) {
        List<String> names = new ArrayList<>();
        while (bytes.hasRemaining()) {
            int length = bytes.remaining() < Short.BYTES ? -1 : bytes.getShort();
            if (length < 0 || length > bytes.remaining() || names.size() == UserGroups.COUNT_MAX) {
                return Optional.empty();
            }
            byte[] name = new byte[length];
            bytes.get(name);
            names.add(new String(name, StandardCharsets.UTF_8));
        }
        return Optional.of(UserGroups.of(names));
    }
}
