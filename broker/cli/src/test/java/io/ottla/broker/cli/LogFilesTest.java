package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests which lines the log files get, and how they roll. */
class LogFilesTest {
    @TempDir
    private Path folder;

    private static void logTo(Path logs) {
        StandardOutputLogging logging = new StandardOutputLogging();
        logging.initialize();
        LoggerContext context = (LoggerContext) logging.getLoggerFactory();
        LogFiles.attach(context, logs);
        context.getLogger("io.ottla.storage.LogDirs").info("opened");
        context.getLogger("kafka.authorizer.logger").info("denied");
        QueuedOutput.flush();
        context.stop();
    }

    @Test
    void theAuditLogHasAFileOfItsOwn() {
        logTo(folder);

        assertThat(folder.resolve("server.log")).content().hasLineCount(1).endsWith("LogDirs - opened\n");
        assertThat(folder.resolve("kafka-authorizer.log"))
                .content()
                .hasLineCount(1)
                .endsWith("denied\n");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotReadNewOrOldOrRolledFiles() throws IOException {
        Path logs = folder.resolve("logs");
        logTo(logs);
        assertThat(permissionsOf(logs)).isEqualTo("rwx------");
        try (RandomAccessFile full =
                new RandomAccessFile(logs.resolve("server.log").toFile(), "rw")) {
            full.setLength(LogFiles.FILE_BYTES_MAX);
        }
        Files.setPosixFilePermissions(
                logs.resolve("kafka-authorizer.log"), PosixFilePermissions.fromString("rw-r--r--"));

        logTo(logs);

        for (String name : List.of("server.log", "server.log.1", "kafka-authorizer.log")) {
            assertThat(permissionsOf(logs.resolve(name))).as(name).isEqualTo("rw-------");
        }
    }

    private static String permissionsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void theAuditLogIsNotLostIfItsFileCannotBeOpened() throws IOException {
        Path unusable = Files.createDirectory(folder.resolve("kafka-authorizer.log"));

        logTo(folder);

        assertThat(folder.resolve("server.log")).content().contains("Cannot write " + unusable, "denied");
    }

    @Test
    void aFullFileRollsAndKafkasFilesStay() throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs (100%)"));
        Path kafkas = Files.createFile(logs.resolve("server.log.2020-01-01-10"));
        Files.writeString(logs.resolve("server.log.8"), "older");
        Files.writeString(logs.resolve("server.log.9"), "oldest");
        try (RandomAccessFile full =
                new RandomAccessFile(logs.resolve("server.log").toFile(), "rw")) {
            full.setLength(LogFiles.FILE_BYTES_MAX);
        }

        logTo(logs);

        assertThat(logs.resolve("server.log.1")).hasSize(LogFiles.FILE_BYTES_MAX);
        assertThat(logs.resolve("server.log")).content().endsWith("opened\n");
        assertThat(logs.resolve("server.log.9")).hasContent("older");
        assertThat(logs.resolve("server.log.10")).doesNotExist();
        assertThat(kafkas).exists();
    }
}
