package io.ottla.broker.cli;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.recovery.RecoveryListener;
import ch.qos.logback.core.recovery.ResilientFileOutputStream;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.ottla.storage.disk.ClosedPaths;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Writes the program's log to files with Kafka's names: the audit log to {@code kafka-authorizer.log}, and the rest to
 * {@code server.log}.
 *
 * <p>A full file becomes {@code server.log.1}, and the oldest of these is deleted. Kafka's rolled files end with a
 * date instead, so those in the same folder stay.
 */
final class LogFiles {
    static final long FILE_BYTES_MAX = 100 * FileSize.MB_COEFFICIENT;
    private static final int ROLLED_FILES_MAX = 9;

    /** Takes the lines that the program has printed, and so writes to the file only. */
    static final String PRINTED_LOGGER = "io.ottla.Ottla";

    private LogFiles() {}

    /** Adds the files to this process's logging. They also get its printed lines, such as the cause of a failed start. */
    static void use(Path folder) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        attach(context, folder);
        Logger printed = context.getLogger(PRINTED_LOGGER);
        System.setOut(copying(System.out, printed::info));
        System.setErr(copying(System.err, printed::error));
    }

    static void attach(LoggerContext context, Path folder) {
        Logger printed = context.getLogger(PRINTED_LOGGER);
        printed.setAdditive(false);
        open(context, folder.resolve("server.log")).ifPresent(server -> {
            context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(server);
            printed.addAppender(server);
        });

        open(context, folder.resolve("kafka-authorizer.log")).ifPresent(authorizer -> {
            Logger audit = context.getLogger(StandardOutputLogging.AUDIT_LOGGER);
            audit.addAppender(authorizer);
            audit.setAdditive(false);
        });
    }

    /** Returns an appender for the file, unless the file cannot be opened. */
    private static Optional<LineQueue> open(LoggerContext context, Path file) {
        RollingFileAppender<byte[]> appender = new RollingFileAppender<>() {
            // Runs at the start, and after each roll. Logback alone would let all users read the file.
            @Override
            public void openFile(String name) throws IOException {
                ClosedPaths.createPrivateFolders(file.toAbsolutePath().getParent());
                // The name may also lead to a pipe or a device, such as /dev/stdout.
                if (Files.notExists(file)) {
                    ClosedPaths.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE)
                            .close();
                } else if (Files.isRegularFile(file)) {
                    ClosedPaths.closeToOthers(file);
                }
                super.openFile(name);
                ((ResilientFileOutputStream) getOutputStream()).addRecoveryListener(new Failures(file));
            }
        };
        appender.setContext(context);
        appender.setName(file.getFileName().toString());
        appender.setFile(file.toString());
        appender.setEncoder(new Unchanged());

        Numbering numbered = new Numbering();
        numbered.setParent(appender);
        numbered.start();
        appender.setRollingPolicy(numbered);

        SizeBasedTriggeringPolicy<byte[]> whenFull = new SizeBasedTriggeringPolicy<>();
        whenFull.setContext(context);
        whenFull.setMaxFileSize(new FileSize(FILE_BYTES_MAX));
        whenFull.start();
        appender.setTriggeringPolicy(whenFull);

        appender.start();
        if (!appender.isStarted()) {
            context.getLogger(LogFiles.class)
                    .warn("Cannot write {}, so its lines go to standard output. Give the file to this user", file);
            return Optional.empty();
        }
        return Optional.of(QueuedOutput.open(context, file.toString(), appender::doAppend));
    }

    /** Log events reach the stream as bytes, so they are not copied. */
    private static PrintStream copying(PrintStream stream, Consumer<String> lines) {
        return new PrintStream(stream, true, stream.charset()) {
            @Override
            public void println(String line) {
                stream.println(line);
                lines.accept(line);
            }
        };
    }

    /** Logback alone would drop the lines in silence, for example while the disk is full. */
    private record Failures(Path file) implements RecoveryListener {
        @Override
        public void newFailure(IOException cause) {
            QueuedOutput.alarm(file + " cannot be written, so its lines are lost: " + cause.getMessage());
        }

        @Override
        public void recoveryOccured() {
            QueuedOutput.alarm(file + " is written again");
        }
    }

    /** The lines of a {@link LineQueue} are encoded already. */
    private static final class Unchanged extends EchoEncoder<byte[]> {
        @Override
        public byte[] encode(byte[] line) {
            return line;
        }
    }

    /** Gives each file the next number. Logback's own policies take the path for a pattern, and fail at a "%" in it. */
    private static final class Numbering extends RollingPolicyBase {
        @Override
        public String getActiveFileName() {
            return getParentsRawFileProperty();
        }

        @Override
        public void rollover() {
            try {
                for (int number = ROLLED_FILES_MAX - 1; number >= 0; number--) {
                    if (Files.exists(file(number))) {
                        Files.move(file(number), file(number + 1), StandardCopyOption.REPLACE_EXISTING);
                    }
                }
            } catch (IOException e) {
                throw new RolloverFailure("cannot roll " + getActiveFileName(), e);
            }
        }

        private Path file(int number) {
            return Path.of(getActiveFileName() + (number == 0 ? "" : "." + number));
        }
    }
}
