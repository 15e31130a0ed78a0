package io.ottla.embedded;

import org.slf4j.ILoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** The provider of the broker's own SLF4J. It forwards to the application's SLF4J, and is silent if there is none. */
public final class ForwardingProvider extends NOP_FallbackServiceProvider {
    private final ILoggerFactory loggers = ApplicationLoggers.find().orElse(super.getLoggerFactory());

    @Override
    public ILoggerFactory getLoggerFactory() {
        return loggers;
    }
}
