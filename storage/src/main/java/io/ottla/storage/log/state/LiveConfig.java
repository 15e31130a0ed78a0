package io.ottla.storage.log.state;

import io.ottla.storage.log.LogConfig;

/** The current configuration of a log. An operator may change it while the log is open. Belongs to the log's thread. */
public final class LiveConfig {
    private LogConfig config;

    LiveConfig(LogConfig config) {
        this.config = config;
    }

    public LogConfig get() {
        return config;
    }

    public void set(LogConfig config) {
        this.config = config;
    }
}
