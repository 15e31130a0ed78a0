package io.ottla.broker.api.config;

import java.util.Optional;

/** An operation on a configuration. Its place in this list is its number in the protocol. */
enum Operation {
    SET,
    DELETE,
    APPEND,
    SUBTRACT;

    private static final Operation[] BY_ID = values();

    /** Empty for an unknown number. */
    static Optional<Operation> of(byte id) {
        return id >= 0 && id < BY_ID.length ? Optional.of(BY_ID[id]) : Optional.empty();
    }
}
