package io.ottla.registry.format;

/** Tells which of two schemas has to read the records of the other. */
public enum Direction {
    /** The new schema reads records of the earlier one. */
    BACKWARD,
    /** The earlier schema reads records of the new one. */
    FORWARD
}
