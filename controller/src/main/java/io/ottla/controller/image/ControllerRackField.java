package io.ottla.controller.image;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The tagged field that holds the rack of a dedicated controller, in UTF-8. Kafka knows only the racks of brokers. Kafka
 * and earlier releases ignore the field.
 */
public final class ControllerRackField {
    private ControllerRackField() {}

    public static List<RawTaggedField> of(Optional<String> rack) {
        return rack.isEmpty()
                ? List.of()
                : List.of(new RawTaggedField(
                        PrivateTags.CONTROLLER_RACK, rack.get().getBytes(StandardCharsets.UTF_8)));
    }

    public static Optional<String> in(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.CONTROLLER_RACK) {
                return Optional.of(new String(field.data(), StandardCharsets.UTF_8));
            }
        }
        return Optional.empty();
    }
}
