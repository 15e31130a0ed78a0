package io.ottla.broker.node.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.storage.segment.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** Takes what the simulated nodes log, until {@link #close}. An error fails the test, unless a fault explains it. */
final class NodeLogs extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private static final List<String> EXPECTED = List.of(
            "No space left on device",
            "Too many open files",
            SimulatedHost.DISK_FAILED,
            "a log directory that is offline");

    final boolean traces = Boolean.getBoolean("ottla.trace");
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.ottla");
    private final Level levelBefore = logger.getLevel();
    private final Logger audit = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
    private final LongSupplier clockMs;
    private final List<String> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private SimulatedProcess source;
    private boolean expectsFindings;

    NodeLogs(LongSupplier clockMs) {
        this.clockMs = clockMs;
        start();
        logger.setLevel(traces ? Level.INFO : Level.ERROR);
        logger.setAdditive(false);
        logger.addAppender(this);
        audit.setAdditive(false);
        audit.addAppender(this);
    }

    void comesFrom(SimulatedProcess process) {
        source = process;
    }

    /** Files were damaged, or a disk hangs. Nodes may report that as errors, but without exceptions. */
    void expectFindings() {
        expectsFindings = true;
    }

    /** Returns a list that gets the warnings from now on. */
    List<String> collectWarnings() {
        logger.setLevel(traces ? Level.INFO : Level.WARN);
        warnings.clear();
        return warnings;
    }

    /** Returns a list that gets the lines of level INFO from now on, each after its node's id and a blank. */
    List<String> collectNotes() {
        logger.setLevel(Level.INFO);
        notes.clear();
        return notes;
    }

    void trace(String line) {
        if (traces) {
            System.out.println(clockMs.getAsLong() + " " + line);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (source != null && !source.hasEnded()) {
            IThrowableProxy cause = event.getThrowableProxy();
            trace("  [" + source.id + "] " + event.getLevel() + " " + event.getFormattedMessage());
            if (event.getLevel() == Level.INFO) {
                notes.add(source.id + " " + event.getFormattedMessage());
            } else if (event.getLevel() == Level.WARN) {
                warnings.add(event.getFormattedMessage());
            } else if (event.getLevel() == Level.ERROR && (cause != null || !expectsFindings)) {
                note(source.host, event.getFormattedMessage(), cause);
            }
        }
    }

    void fatal(SimulatedHost host, Throwable cause) {
        trace("node " + host.id + " has failed: " + cause);
        note(host, "node " + host.id + " has failed: " + cause.getMessage(), new ThrowableProxy(cause));
    }

    private void note(SimulatedHost host, String message, IThrowableProxy cause) {
        String text = message + (cause == null ? "" : "\n" + ThrowableProxyUtil.asString(cause));
        // A failed directory refuses each read, which its node takes for a bad sector.
        boolean isOfFailedDir = host.hasFailedDir() && text.contains(Damage.BAD_SECTOR);
        if (!isOfFailedDir && EXPECTED.stream().noneMatch(text::contains)) {
            errors.add(text);
        }
    }

    void check() {
        if (!errors.isEmpty()) {
            throw new AssertionError("error in the log: " + errors.getFirst());
        }
    }

    @Override
    public void close() {
        audit.detachAppender(this);
        audit.setAdditive(true);
        logger.detachAppender(this);
        logger.setAdditive(true);
        logger.setLevel(levelBefore);
    }
}
