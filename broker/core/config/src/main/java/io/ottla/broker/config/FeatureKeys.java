package io.ottla.broker.config;

import io.ottla.controller.configdef.ConfigValues;

/**
 * Reads and checks the keys of one feature while a {@link NodeConfig} is built. So a wrong value stops the node before
 * it has bound a port or written a file. The methods are called in the order in which they stand here, also if the
 * feature is not configured. They should load the feature's other classes only if it is.
 */
public interface FeatureKeys {
    /** For a feature whose keys need no checks beyond those of the core. */
    FeatureKeys NONE = new FeatureKeys() {};

    /** Adds the values that follow from other keys. */
    default void addImpliedKeys(NodeKeys keys) {}

    /**
     * Refuses what the feature cannot do. Needs neither secrets nor files, so that it also works on the keys that a
     * running broker of Kafka describes.
     *
     * @throws SettingsException when a key asks for something that Ottla lacks
     */
    default void checkSupport(NodeKeys keys, ConfigValues values) {}

    /** Warns about the keys that have no effect because of other keys. */
    default void warnOfIdleKeys(NodeKeys keys, ConfigValues values) {}

    /**
     * Reads the feature's settings, to see that it can start with them.
     *
     * @throws SettingsException when a value or a file is wrong
     */
    default void check(CoreSettings core) {}
}
