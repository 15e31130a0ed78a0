package io.ottla.broker.node.datafolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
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
import org.junit.jupiter.api.io.TempDir;

/** Tests which users of the machine can read a node's log directory. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class ClosedFoldersTest {
    private static final int SETGID = 02000;

    @TempDir
    private Path temp;

    @Test
    void aNewLogDirectoryIsOnlyForItsOwner() throws IOException {
        // Home directories on macOS have this mode, and all users are in their group.
        chmod(temp, "rwxr-x---");

        run(temp.resolve("new/data"));

        assertThat(permissionsIn(temp.resolve("new"))).containsExactly("rw-------", "rwx------");
    }

    @Test
    void aDirectoryThatAllUsersCanReadIsClosed() throws IOException {
        run(temp);
        chmod(temp, "rwxr-xr-x");

        run(temp);

        assertThat(permissionsIn(temp)).containsExactly("rw-------", "rwx------");
    }

    @Test
    void aVolumeThatIsSharedWithItsGroupStaysShared() throws IOException {
        Path probe = Files.createFile(temp.resolve("umask"));
        String ofGroup = permissionsOf(probe).substring(3, 6);
        Files.delete(probe);
        // Kubernetes leaves this mode with fsGroup.
        Files.setAttribute(temp, "unix:mode", SETGID | 0775);

        run(temp);

        assertThat((int) Files.getAttribute(temp, "unix:mode") & 07777).isEqualTo(SETGID | 0770);
        assertThat(permissionsIn(temp)).allMatch(each -> each.endsWith("---"));
        assertThat(permissionsOf(temp.resolve("orders-0/00000000000000000000.log")))
                .isEqualTo("rw-" + ofGroup + "---");
    }

    @Test
    void aDirectoryThatAllUsersMayWriteKeepsItsMode() throws IOException {
        chmod(temp, "rwxrwxrwx");

        run(temp);

        assertThat(permissionsIn(temp)).containsExactly("rw-------", "rwx------", "rwxrwxrwx");
    }

    private static void run(Path data) {
        Ottla.start(Settings.builder()
                        .listen("localhost", 0)
                        .data(data)
                        .set("ottla.provision.topics", "orders:1")
                        .build())
                .close();
    }

    private static void chmod(Path path, String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private static String permissionsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Set<String> permissionsIn(Path folder) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> entries = Files.walk(folder)) {
            for (Path entry : entries.toList()) {
                found.add(permissionsOf(entry));
            }
        }
        return found;
    }
}
