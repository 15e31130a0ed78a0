package io.ottla.registry.image;

import java.util.Optional;
import java.util.stream.Stream;

/** The changes that a subject accepts. */
public enum Mode {
    READWRITE,
    READONLY,
    /** Read-only, whatever the modes of the subjects below say. */
    READONLY_OVERRIDE,
    /** The caller names id and version, and compatibility is left unchecked. */
    IMPORT;

    public static Optional<Mode> named(String name) {
        return Stream.of(values())
                .filter(mode -> mode.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}
