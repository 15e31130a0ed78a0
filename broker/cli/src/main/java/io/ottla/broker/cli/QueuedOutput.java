package io.ottla.broker.cli;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.ContextBase;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Puts a {@link LineQueue} before each output of a node's process. So no thread of the node waits for a full pipe or a
 * hanging disk. The process must call {@link #flush} before it halts, while an ordinary exit does that by itself.
 */
final class QueuedOutput {
    /** The time that the last lines may delay the end of the process. */
    private static final long FLUSH_MS = 5_000;

    /** Standard error waits so long for standard output, so that both keep their order in a terminal or a file. */
    private static final long ORDER_MS = 200;

    /** For the news that other lines were lost. */
    private static final long LAST_WORDS_MS = 500;

    private static final List<LineQueue> QUEUES = new CopyOnWriteArrayList<>();

    /** Null while standard error has no queue. */
    private static volatile LineQueue errors;

    private QueuedOutput() {}

    /** Queues both streams of this process, with all that the log, a plug-in or the JDK prints to them. */
    static void useForStreams(boolean logsToErrors) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        LoggerContext logging = LoggerFactory.getILoggerFactory() instanceof LoggerContext known ? known : null;
        Context context = logging == null ? new ContextBase() : logging;
        LineQueue lines = open(context, "standard output", new ToStream(out));
        errors = open(context, "standard error", line -> {
            lines.awaitUnlessBusyFor(ORDER_MS);
            err.write(line, 0, line.length);
        });
        System.setOut(new PrintStream(lines.stream(), true, out.charset()));
        System.setErr(new PrintStream(errors.stream(), true, err.charset()));
        if (logging != null && StandardOutputLogging.isInUse()) {
            // The appender would reach the queue by System.out too, but could not tell which lines are precious.
            Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
            root.detachAppender(StandardOutputLogging.APPENDER);
            root.addAppender(logsToErrors ? errors : lines);
        }
    }

    static LineQueue open(Context context, String name, Consumer<byte[]> target) {
        if (QUEUES.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(new Thread(QueuedOutput::flush, "last-lines"));
        }
        LineQueue queue = new LineQueue(context, name, target, QueuedOutput::alarm);
        QUEUES.add(queue);
        return queue;
    }

    /** Says on standard error that another output loses lines. */
    static void alarm(String text) {
        String line = "ottla: " + text + "\n";
        LineQueue queue = errors;
        if (queue == null) {
            System.err.print(line);
        } else {
            queue.add(line.getBytes(Charset.defaultCharset()), true, false);
        }
    }

    /** Waits until the queued lines are written, or for a few seconds. */
    static void flush() {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FLUSH_MS);
        for (LineQueue queue : QUEUES) {
            if (!queue.awaitUntil(deadlineNs)) {
                queue.giveUp();
            }
        }
        if (errors != null) {
            errors.awaitUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LAST_WORDS_MS));
        }
    }

    /** Ends the process without its shutdown hooks. */
    static void flushAndHalt(int exitCode) {
        try {
            flush();
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    /** A {@link PrintStream} hides its failures, such as a closed pipe or a full disk. */
    private static final class ToStream implements Consumer<byte[]> {
        private final PrintStream stream;
        private boolean hasFailed;

        private ToStream(PrintStream stream) {
            this.stream = stream;
        }

        @Override
        public void accept(byte[] line) {
            stream.write(line, 0, line.length);
            if (stream.checkError() && !hasFailed) {
                hasFailed = true;
                alarm("standard output cannot be written, so its lines are lost");
            }
        }
    }
}
