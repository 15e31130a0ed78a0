package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.backup.store.BackupPlace;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the values that {@code ottla backup} takes. None of these tests reaches a broker or a store. */
class BackupOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "backup | begin with create",
                "backup list | --path",
                "backup list --path gs://b | needs a folder",
                "backup list --path ~/b | needs a folder",
                "backup list --path b/p --store-config s | begin it with s3://",
                "backup create --path b --every 5 | no duration",
                "backup create --path b --keep-within 0d | no duration",
                "backup create --path b --every 5m --full | single run",
                "backup create --path b --topics a,b | would match too little",
                "backup restore --path b --topic a= | NAME=NEW",
                "backup restore --path b --topic , | needs a name",
                "backup restore --path b --topic a=c,b=c | repeats a name",
                "backup restore --path b --to-datetime yesterday | no time"
            })
    void aWrongOptionIsExplained(String line, String advice) {
        CommandRun run = CommandRun.of(BackupProgram::new, line.split(" ", -1));

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USE);
        assertThat(run.err()).contains(advice);
    }

    @Test
    void timesAndDurationsAreRead() {
        assertThat(BackupOptions.durationMs("1d1h1m1s1ms")).isEqualTo(90_061_001);
        assertThat(BackupOptions.timeMs("1970-01-01 00:01")).isEqualTo(60_000);
        assertThat(BackupOptions.timeMs("1970-01-01T01:00:00.007+01:00")).isEqualTo(7);
        assertThat(BackupOptions.timeMs("1970-01-01 00:00:01 UTC")).isEqualTo(1_000);
        assertThat(BackupOptions.timeMs("1970-01-01 01:00:01 +01:00")).isEqualTo(1_000);
        assertThat(BackupOptions.timeMs("1969-12-31T18:30:01-0530")).isEqualTo(1_000);
    }

    @Test
    void aBucketGetsTheKeysOfTheFileUnlessOneIsMisspelt(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("store"), "rsm.config.storage.s3.region=here");
        var bucket = new StoreSettings.S3("b", Map.of("s3.region", "here", "s3.bucket.name", "b"));
        assertThat(BackupPlace.of("s3://b/a/c/", Optional.of(file))).isEqualTo(new BackupPlace(bucket, "a/c/"));
        assertThat(BackupPlace.of("s3://b", Optional.of(file)).prefix()).isEmpty();

        assertThatThrownBy(() -> BackupPlace.of("s3://my bucket", Optional.of(file)))
                .hasMessageContaining("--path");
        assertThat(BackupPlace.inTermsOfPath("check rsm.config.storage.s3.bucket.name"))
                .endsWith("name in --path");

        Files.writeString(file, "s3.region=here");
        assertThatThrownBy(() -> BackupPlace.of("s3://b", Optional.of(file)))
                .hasMessageContaining("did you mean rsm.config.storage.s3.region");
    }
}
