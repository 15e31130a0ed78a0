package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.ottla.broker.security.audit.AuditLine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Tests what becomes of lines while their target hangs. */
class LineQueueTest {
    private static final int LINES = 500;

    @Test
    void droppedLinesAreCountedAndPreciousOnesStay() {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        CompletableFuture<Void> recovery = new CompletableFuture<>();
        List<String> written = new ArrayList<>();
        List<String> alarms = new ArrayList<>();
        LineQueue queue = new LineQueue(
                context,
                "the pipe",
                line -> {
                    recovery.join();
                    written.add(new String(line, UTF_8));
                },
                alarms::add);
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(queue);

        String text = "x".repeat(LineQueue.BYTES_MAX / 100);
        for (int line = 0; line < LINES; line++) {
            context.getLogger("io.ottla.Busy").info(text);
        }
        context.getLogger(StandardOutputLogging.AUDIT_LOGGER).info(text);
        context.getLogger(AuditLine.LOGGER).info("a change {}", text);
        context.getLogger("io.ottla.Main").error("a failure {}", text);
        assertThat(alarms).singleElement().asString().contains("the pipe", "dropped");
        recovery.complete(null);

        assertThat(queue.awaitUntil(System.nanoTime() + TimeUnit.MINUTES.toNanos(1)))
                .isTrue();
        assertThat(written).hasSize(102);
        assertThat(written.get(99)).contains("a change");
        assertThat(written.get(100)).contains("a failure");
        assertThat(written.getLast()).contains("Dropped " + (LINES - 99 + 1) + " lines, 1 of them of the audit log");
        context.stop();
    }
}
