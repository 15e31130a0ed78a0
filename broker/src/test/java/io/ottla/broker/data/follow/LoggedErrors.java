package io.ottla.broker.data.follow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Shows a test the errors that this project's code logs, except those about a full or failed disk. Only errors are
 * logged until {@link #close}. For use by one thread.
 */
final class LoggedErrors extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static final List<String> EXPECTED = List.of("No space left on device", SimulatedMember.DISK_FAILED);

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.ottla");
    private final Level levelBefore = logger.getLevel();
    private final List<String> seen = new ArrayList<>();

    LoggedErrors() {
        start();
        logger.setLevel(Level.ERROR);
        logger.addAppender(this);
    }

    List<String> seen() {
        return seen;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel() == Level.ERROR) {
            IThrowableProxy cause = event.getThrowableProxy();
            String text =
                    event.getFormattedMessage() + (cause == null ? "" : "\n" + ThrowableProxyUtil.asString(cause));
            if (EXPECTED.stream().noneMatch(text::contains)) {
                seen.add(text);
            }
        }
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setLevel(levelBefore);
    }
}
