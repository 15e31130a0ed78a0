package io.ottla.broker.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.ottla.broker.security.audit.AuditLine;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Takes the lines for one stream or file without ever waiting. A thread of Logback writes them. When the queue is full,
 * new lines are dropped, and a later line says how many. Any thread may add lines.
 */
final class LineQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
    /** Errors, changes in the audit log and printed text may fill twice as much. */
    static final int BYTES_MAX = 2 << 20;

    /** Counted on top for each line. */
    private static final int LINE_BYTES = 64;

    /** While lines are being dropped, their number is written once for so many written lines. */
    private static final int LINES_BETWEEN_NOTICES = 1_000;

    private final LineLayout layout = new LineLayout();
    private final AsyncAppenderBase<byte[]> queue = new AsyncAppenderBase<>();
    private final Consumer<byte[]> target;
    private final Consumer<String> alarm;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong droppedOfAudit = new AtomicLong();

    /** The time at which the queue was last empty. */
    private volatile long busySinceNs;

    private volatile boolean hasAlarmed;

    /**
     * @param name the stream or file, for messages
     * @param target writes a line, and may wait
     * @param alarm says elsewhere that lines are dropped, since the target may never take a line again
     */
    LineQueue(Context context, String name, Consumer<byte[]> target, Consumer<String> alarm) {
        this.target = target;
        this.alarm = alarm;
        setContext(context);
        setName(name);
        Appender<byte[]> writer = new Writer();
        writer.setContext(context);
        writer.start();
        queue.setContext(context);
        queue.setName(name);
        // The limit in bytes comes first, so Logback itself drops nothing.
        queue.setQueueSize(2 * BYTES_MAX / LINE_BYTES);
        queue.setNeverBlock(true);
        queue.addAppender(writer);
        queue.start();
        start();
    }

    @Override
    protected void append(ILoggingEvent event) {
        String logger = event.getLoggerName();
        boolean isPrecious = event.getLevel().isGreaterOrEqual(Level.ERROR)
                || logger.equals(AuditLine.LOGGER)
                || logger.equals(LogFiles.PRINTED_LOGGER);
        add(bytesOf(event), isPrecious, logger.startsWith(StandardOutputLogging.AUDIT_LOGGER));
    }

    /** For text that is printed instead of logged. */
    OutputStream stream() {
        return new OutputStream() {
            @Override
            public void write(int one) {
                add(new byte[] {(byte) one}, true, false);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                add(Arrays.copyOfRange(bytes, offset, offset + length), true, false);
            }
        };
    }

    void add(byte[] line, boolean isPrecious, boolean isOfAudit) {
        int bytes = LINE_BYTES + line.length;
        long before = queuedBytes.getAndAdd(bytes);
        if (before == 0) {
            busySinceNs = System.nanoTime();
        }
        // A line of any size fits into an empty queue. So a later line always tells of a dropped one.
        if (before == 0 || before + bytes <= (isPrecious ? 2 * BYTES_MAX : BYTES_MAX)) {
            queue.doAppend(line);
            return;
        }
        droppedOfAudit.addAndGet(isOfAudit ? 1 : 0);
        dropped.incrementAndGet();
        queuedBytes.addAndGet(-bytes);
        if (!hasAlarmed) {
            hasAlarmed = true;
            alarm.accept(name + " takes lines too slowly, so further lines are dropped and counted");
        }
    }

    /** Waits until all lines are written, unless the queue has been busy for this long. */
    void awaitUnlessBusyFor(long busyMs) {
        awaitUntil(busySinceNs + TimeUnit.MILLISECONDS.toNanos(busyMs));
    }

    /** Returns false if lines are left at the deadline. */
    boolean awaitUntil(long deadlineNs) {
        try {
            while (queuedBytes.get() > 0 && System.nanoTime() - deadlineNs < 0) {
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return queuedBytes.get() == 0;
    }

    /** Says by the alarm that the process ends with unwritten lines. */
    void giveUp() {
        alarm.accept(name + " has not taken its last " + (queuedBytes.get() >> 10) + " KiB of lines, and "
                + dropped.get() + " more were dropped");
    }

    @Override
    public void stop() {
        super.stop();
        queue.stop();
    }

    private byte[] bytesOf(ILoggingEvent event) {
        return layout.doLayout(event).getBytes(Charset.defaultCharset());
    }

    /** Runs on the queue's thread. */
    private final class Writer extends UnsynchronizedAppenderBase<byte[]> {
        private int linesSinceNotice;

        @Override
        protected void append(byte[] line) {
            int bytes = LINE_BYTES + line.length;
            try {
                target.accept(line);
                boolean isLast = queuedBytes.get() == bytes;
                if (dropped.get() > 0 && (isLast || ++linesSinceNotice >= LINES_BETWEEN_NOTICES)) {
                    linesSinceNotice = 0;
                    hasAlarmed &= !isLast;
                    target.accept(notice());
                }
            } finally {
                queuedBytes.addAndGet(-bytes);
            }
        }

        private byte[] notice() {
            LoggingEvent event = new LoggingEvent();
            event.setTimeStamp(System.currentTimeMillis());
            event.setLevel(Level.WARN);
            event.setLoggerName(LineQueue.class.getName());
            event.setMessage("Dropped " + dropped.getAndSet(0) + " lines, " + droppedOfAudit.getAndSet(0)
                    + " of them of the audit log, since " + LineQueue.this.name + " took lines too slowly");
            return bytesOf(event);
        }
    }
}
