package io.ottla.broker.config;

import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The checked settings of a broker inside this JVM. Immutable. The keys are those of a {@code server.properties}.
 *
 * <pre>{@code
 * Settings settings = Settings.builder()
 *         .listen("localhost", 0)
 *         .temporaryData()
 *         .set("num.partitions", "3")
 *         .build();
 * }</pre>
 */
public final class Settings {
    private final NodeConfig config;

    Settings(NodeConfig config) {
        this.config = config;
    }

    /** Settings with a free port of the loopback address, and a temporary log directory. */
    public static Settings embedded() {
        return builder().listen("localhost", 0).temporaryData().build();
    }

    /** Starts from the defaults of a single node. */
    public static Builder builder() {
        return new Builder(NodeConfigs.builder());
    }

    /**
     * Starts from the keys of a {@code server.properties}. Unless the keys say otherwise, the data is in {@code ./data},
     * and a single node listens on {@code localhost:9092}.
     */
    public static Builder builder(Map<String, String> properties) {
        return new Builder(NodeConfigs.builder(properties));
    }

    /** One line for each oddity that does not stop the start, such as an unknown key. The broker logs these lines. */
    public List<String> warnings() {
        return config.warnings();
    }

    NodeConfig config() {
        return config;
    }

    /** Collects keys. The last value that is set for a key counts. */
    public static final class Builder {
        private final NodeConfig.Builder keys;

        private Builder(NodeConfig.Builder keys) {
            this.keys = keys;
        }

        /** Sets a key of {@code server.properties}. {@link #build} checks the value. */
        public Builder set(String key, String value) {
            keys.set(key, value);
            return this;
        }

        /** Listens for unencrypted connections on this address only. Port 0 stands for any free port. */
        public Builder listen(String host, int port) {
            keys.listen(host, port);
            return this;
        }

        /** Keeps all data in this folder. */
        public Builder data(Path folder) {
            keys.data(folder);
            return this;
        }

        /** Keeps all data in a new temporary folder, which is deleted when the broker is closed. */
        public Builder temporaryData() {
            keys.temporaryData();
            return this;
        }

        /**
         * Sets the cluster id for empty log directories. The id may be any text. Kafka's ids are 16 random bytes in
         * base64.
         */
        public Builder newClusterId(String id) {
            keys.newClusterId(id);
            return this;
        }

        /**
         * Sets the environment variables that {@code config.providers} may read. By default, these are the variables of
         * this process.
         */
        public Builder environment(Map<String, String> variables) {
            keys.environment(variables);
            return this;
        }

        /** @throws SettingsException when a value is wrong, or two values contradict each other */
        public Settings build() {
            return new Settings(keys.build());
        }

        NodeConfig.Builder keys() {
            return keys;
        }
    }
}
