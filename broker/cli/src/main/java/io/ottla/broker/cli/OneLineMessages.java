package io.ottla.broker.cli;

import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;

/**
 * An exception as the log shows it: the line breaks in its messages are escaped. Otherwise, a client could forge lines
 * of the log, since a message may quote its request.
 */
record OneLineMessages(IThrowableProxy thrown) implements IThrowableProxy {

    static String escaped(String text) {
        return text.replace("\r", "\\r").replace("\n", "\\n");
    }

    private static String escapedOrNull(String text) {
        return text == null ? null : escaped(text);
    }

    @Override
    public String getMessage() {
        return escapedOrNull(thrown.getMessage());
    }

    @Override
    public String getOverridingMessage() {
        return escapedOrNull(thrown.getOverridingMessage());
    }

    @Override
    public String getClassName() {
        return thrown.getClassName();
    }

    @Override
    public StackTraceElementProxy[] getStackTraceElementProxyArray() {
        return thrown.getStackTraceElementProxyArray();
    }

    @Override
    public int getCommonFrames() {
        return thrown.getCommonFrames();
    }

    @Override
    public IThrowableProxy getCause() {
        return thrown.getCause() == null ? null : new OneLineMessages(thrown.getCause());
    }

    @Override
    public IThrowableProxy[] getSuppressed() {
        IThrowableProxy[] suppressed = thrown.getSuppressed().clone();
        for (int i = 0; i < suppressed.length; i++) {
            suppressed[i] = new OneLineMessages(suppressed[i]);
        }
        return suppressed;
    }

    @Override
    public boolean isCyclic() {
        return thrown.isCyclic();
    }
}
