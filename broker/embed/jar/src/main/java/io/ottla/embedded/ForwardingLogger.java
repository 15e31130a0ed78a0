package io.ottla.embedded;

import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Hands its lines to one logger of the application. */
final class ForwardingLogger extends LegacyAbstractLogger {
    private final ApplicationLoggers application;
    private final Object target;

    ForwardingLogger(String name, ApplicationLoggers application, Object target) {
        this.name = name;
        this.application = application;
        this.target = target;
    }

    @Override
    public boolean isTraceEnabled() {
        return application.isEnabled(target, Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return application.isEnabled(target, Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return application.isEnabled(target, Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return application.isEnabled(target, Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return application.isEnabled(target, Level.ERROR);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
        application.log(target, level, MessageFormatter.basicArrayFormat(pattern, arguments), cause);
    }
}
