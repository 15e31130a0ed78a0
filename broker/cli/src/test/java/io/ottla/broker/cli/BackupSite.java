package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** A broker in this JVM, and a folder for its backup. */
final class BackupSite implements AutoCloseable {
    final MirrorSites.Site site;
    final Path folder;

    BackupSite(Path folder, Map<String, String> settings) {
        this.folder = folder;
        this.site = new MirrorSites.Site(settings, Map.of());
    }

    /** Runs {@code ottla backup} with these words. */
    CommandRun run(String... words) {
        List<String> args = new ArrayList<>(List.of("backup"));
        args.addAll(List.of(words));
        args.addAll(List.of("--path", folder.toString(), "--bootstrap-server", site.broker.bootstrapServers()));
        return CommandRun.of(BackupProgram::new, args.toArray(String[]::new));
    }

    /** Returns the output of a command that must succeed. */
    String succeed(String... words) {
        CommandRun run = run(words);
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.out();
    }

    /** Returns the errors of a command that must fail. */
    String fail(String... words) {
        CommandRun run = run(words);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.FAILED);
        return run.err();
    }

    /** Runs a step of the command, which waits for {@code event} when it prints these words. */
    CommandRun runWith(String step, String words, Executable event) {
        return CommandRun.of(
                (out, err) -> new BackupProgram(
                        new PrintStream(out, true, StandardCharsets.UTF_8) {
                            @Override
                            public void println(String line) {
                                if (line.contains(words)) {
                                    assertDoesNotThrow(event);
                                }
                                super.println(line);
                            }
                        },
                        err),
                "backup",
                step,
                "--path=" + folder,
                "--bootstrap-server=" + site.broker.bootstrapServers());
    }

    void delete(String topic) throws Exception {
        site.admin.deleteTopics(List.of(topic)).all().get();
        Await.until(() -> !site.admin.listTopics().names().get().contains(topic));
    }

    /** The committed records of the first partition, as {@code offset=value}. */
    List<String> read(String topic) throws Exception {
        return site.read(topic, "reader");
    }

    /** The sorted files at or below a folder of the backup. */
    List<Path> objects(String below) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(below))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @Override
    public void close() {
        site.close();
    }
}
