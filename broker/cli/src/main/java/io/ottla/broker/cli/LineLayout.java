package io.ottla.broker.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TimeZone;

/**
 * Formats log events, such as {@code 2026-03-01 12:00:00.123 WARN  LogDirs - the disk of /data is full}. The class and
 * message of an exception follow on the same line. At level ERROR, the stack trace follows on further lines.
 */
final class LineLayout extends LayoutBase<ILoggingEvent> {

    private static final int LEVEL_WIDTH = 5;

    /** Not a {@code ZoneId}. The lookup of a {@code ZoneId} would search every jar for more time zones. */
    private final TimeZone zone;

    LineLayout() {
        this(TimeZone.getDefault());
    }

    LineLayout(TimeZone zone) {
        this.zone = zone;
    }

    /** Returns a started encoder with this layout, for one appender. */
    static Encoder<ILoggingEvent> encoder(Context context) {
        LineLayout layout = new LineLayout();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder out = new StringBuilder(128);
        appendTime(out, event.getTimeStamp());
        String level = event.getLevel().toString();
        out.append(' ').append(level).append(" ".repeat(Math.max(0, LEVEL_WIDTH - level.length())));
        String logger = event.getLoggerName();
        out.append(' ')
                .append(logger, logger.lastIndexOf('.') + 1, logger.length())
                .append(" - ");
        out.append(OneLineMessages.escaped(event.getFormattedMessage()));
        IThrowableProxy thrown =
                event.getThrowableProxy() == null ? null : new OneLineMessages(event.getThrowableProxy());
        if (thrown != null) {
            out.append(": ").append(thrown.getClassName()).append(": ").append(thrown.getMessage());
        }
        out.append('\n');
        if (thrown != null && event.getLevel().isGreaterOrEqual(Level.ERROR)) {
            out.append(ThrowableProxyUtil.asString(thrown));
        }
        return out.toString();
    }

    /** Written by hand, since a formatter would take a noticeable part of the program's start. */
    private void appendTime(StringBuilder out, long timeMs) {
        long localMs = timeMs + zone.getOffset(timeMs);
        int nanos = Math.floorMod(localMs, 1000) * 1_000_000;
        LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(localMs, 1000), nanos, ZoneOffset.UTC);
        appendPadded(out, time.getYear(), 4).append('-');
        appendPadded(out, time.getMonthValue(), 2).append('-');
        appendPadded(out, time.getDayOfMonth(), 2).append(' ');
        appendPadded(out, time.getHour(), 2).append(':');
        appendPadded(out, time.getMinute(), 2).append(':');
        appendPadded(out, time.getSecond(), 2).append('.');
        appendPadded(out, time.getNano() / 1_000_000, 3);
    }

    private static StringBuilder appendPadded(StringBuilder out, int number, int width) {
        String digits = Integer.toString(number);
        return out.append("0".repeat(Math.max(0, width - digits.length()))).append(digits);
    }
}
