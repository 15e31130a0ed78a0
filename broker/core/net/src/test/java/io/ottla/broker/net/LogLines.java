package io.ottla.broker.net;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * For tests: collects what a class, a package or the audit log writes. Stops when it is closed.
 *
 * <p>Any other logger's name is refused. A test that expects no line from such a logger could never fail.
 */
public final class LogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static final Set<String> AUDIT_LOGGERS =
            Set.of("kafka.authorizer.logger", "kafka.authorizer.logger.changes");

    private final Logger logger;
    private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

    public LogLines(Class<?> of) {
        this(of.getName());
    }

    /** @param loggerName a package, an audit logger, or a class that the test cannot see */
    public LogLines(String loggerName) {
        if (!AUDIT_LOGGERS.contains(loggerName) && !isClassOrPackage(loggerName)) {
            throw new IllegalArgumentException(loggerName + " is neither a class nor a package");
        }
        this.logger = (Logger) LoggerFactory.getLogger(loggerName);
        start();
        logger.addAppender(this);
    }

    private static boolean isClassOrPackage(String name) {
        ClassLoader loader = LogLines.class.getClassLoader();
        String path = name.replace('.', '/');
        return loader.getResource(path + ".class") != null || loader.getResource(path) != null;
    }

    /** The lines of level INFO and above. */
    public List<String> lines() {
        return lines(Level.INFO);
    }

    /** The lines of level WARN and above. */
    public List<String> warnings() {
        return lines(Level.WARN);
    }

    /** All lines, with their exceptions. */
    public String everything() {
        StringBuilder text = new StringBuilder();
        for (ILoggingEvent event : events) {
            text.append(event.getFormattedMessage()).append('\n');
            if (event.getThrowableProxy() != null) {
                text.append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }
        return text.toString();
    }

    private List<String> lines(Level least) {
        return events.stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(least))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Override
    protected void append(ILoggingEvent event) {
        events.add(event);
    }

    @Override
    public void close() {
        logger.detachAppender(this);
    }
}
