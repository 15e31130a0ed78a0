package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Other users of the machine cannot read a backup in a directory. */
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class BackupPermissionsTest extends TwoBackupSites {
    private static void chmod(Path path, String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private Set<String> permissionsInBackup() throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> entries = Files.walk(old.folder)) {
            for (Path entry : entries.skip(1).toList()) {
                found.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(entry)));
            }
        }
        return found;
    }

    @Test
    void aBackupInAnOpenDirectoryIsOnlyForItsOwner() throws IOException {
        chmod(old.folder, "rwxr-xr-x");

        assertThat(old.succeed("create")).doesNotContain("chmod");

        assertThat(permissionsInBackup()).containsExactly("rw-------", "rwx------");
    }

    @Test
    void aDirectoryThatIsSharedWithItsGroupStaysShared() throws IOException {
        Path probe = Files.createFile(old.folder.resolve("umask"));
        String ofGroup = PosixFilePermissions.toString(Files.getPosixFilePermissions(probe))
                .substring(3, 6);
        Files.delete(probe);
        chmod(old.folder, "rwxrwxr-x");

        old.succeed("create");

        assertThat(permissionsInBackup()).contains("rw-" + ofGroup + "---").allMatch(each -> each.endsWith("---"));
    }

    @Test
    void aRunNamesOlderRecordsThatAllUsersCanRead() throws IOException {
        old.succeed("create");
        chmod(old.folder, "rwxr-xr-x");
        chmod(old.folder.resolve("data"), "rwxr-xr-x");

        assertThat(old.succeed("create")).contains("chmod -R o-rwx " + old.folder);
    }
}
