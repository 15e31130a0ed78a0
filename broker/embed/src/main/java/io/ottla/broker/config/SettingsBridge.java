package io.ottla.broker.config;

/**
 * Converts between the public {@link Settings} and the broker's own {@link NodeConfig}. Internal: it is public only for
 * Ottla's other packages, and keeps {@code NodeConfig} out of the signatures that programs compile against.
 */
public final class SettingsBridge {
    private SettingsBridge() {}

    public static Settings wrap(NodeConfig config) {
        return new Settings(config);
    }

    public static NodeConfig unwrap(Settings settings) {
        return settings.config();
    }

    /** The two builders share their keys, so a change of either changes both. */
    public static NodeConfig.Builder unwrap(Settings.Builder builder) {
        return builder.keys();
    }
}
