package io.ottla.storage.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the loggers of all packages of the log. Users set levels by these names, so a class keeps its own when it moves. */
public final class Loggers {
    private Loggers() {}

    public static Logger of(Class<?> type) {
        return LoggerFactory.getLogger("io.ottla.storage.log." + type.getSimpleName());
    }
}
