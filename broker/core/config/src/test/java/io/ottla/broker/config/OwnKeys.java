package io.ottla.broker.config;

import java.util.stream.Stream;

/** For tests in other packages: the keys of a node that only Ottla has. */
public final class OwnKeys {
    private OwnKeys() {}

    public static Stream<String> names() {
        return OttlaKeys.names();
    }
}
