package io.ottla.broker.data.partition;

import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.OttlaConfigKeys;

/** How far a topic checks its records against the schema registry. */
public record SchemaRules(Depth keys, Depth values) {
    public enum Depth {
        NONE,
        /** The id or GUID belongs to the topic's subject. */
        ID,
        /** The payload decodes too. */
        FULL
    }

    static SchemaRules of(ConfigValues values) {
        return new SchemaRules(
                depthOf(values.text(OttlaConfigKeys.KEY_VALIDATION)),
                depthOf(values.text(OttlaConfigKeys.VALUE_VALIDATION)));
    }

    private static Depth depthOf(String text) {
        return switch (text) {
            case "id" -> Depth.ID;
            case "full" -> Depth.FULL;
            default -> Depth.NONE;
        };
    }

    public boolean decodes() {
        return keys == Depth.FULL || values == Depth.FULL;
    }
}
