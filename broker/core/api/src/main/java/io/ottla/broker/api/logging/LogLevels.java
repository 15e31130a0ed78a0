package io.ottla.broker.api.logging;

import java.util.Collections;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The levels of this process's loggers. Changes are lost when the process ends. */
public interface LogLevels {

    /** The name of the root logger in the protocol. */
    String ROOT = "root";

    /** The effective level of each logger, such as WARN. The key is the logger's name. */
    SortedMap<String, String> levels();

    /** @param level one of Kafka's levels, which include FATAL */
    void set(String logger, String level);

    /** Removes the logger's own level, so that it takes the level of its parent. Not for the root logger. */
    void unset(String logger);

    /** The loggers of Logback, if the process uses it. Otherwise there are none, since SLF4J cannot list loggers. */
    static LogLevels ofThisProcess() {
        Object own = LoggerFactory.getILoggerFactory();
        // An embedded broker has its own SLF4J, whose factory supplies that of the application.
        Object factory = own instanceof Supplier<?> forwarding ? forwarding.get() : own;
        // Compared by name, since Logback may be missing from the class path.
        boolean isLogback = factory.getClass().getName().equals("ch.qos.logback.classic.LoggerContext");
        return isLogback ? LogbackLevels.of(factory) : none();
    }

    static LogLevels none() {
        return new LogLevels() {
            @Override
            public SortedMap<String, String> levels() {
                return Collections.emptySortedMap();
            }

            @Override
            public void set(String logger, String level) {
                throw new IllegalArgumentException("there is no logger " + logger);
            }

            @Override
            public void unset(String logger) {
                throw new IllegalArgumentException("there is no logger " + logger);
            }
        };
    }
}
