package io.ottla.broker.cli;

import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.text.ShellWord;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The directory of a backup. No ACL of the cluster guards its records, so its new files are closed to other users. */
record BackupFolder(Path root) {
    ObjectStore open(RandomGenerator random) {
        return new FolderStore(FileDisk.forThisSystem(), root, random);
    }

    /** Returns a warning if all users can reach the records, as after a run of release 1.3.0. */
    Optional<String> warning() {
        return Stream.of(root, root.resolve(RunId.PACKS))
                        .allMatch(each -> has(each, PosixFilePermission.OTHERS_EXECUTE))
                ? Optional.of("All users of this machine may be able to read the backup's records. Run: chmod -R o-rwx "
                        + ShellWord.of(root.toString()))
                : Optional.empty();
    }

    private static boolean has(Path path, PosixFilePermission permission) {
        try {
            return Files.getPosixFilePermissions(path).contains(permission);
        } catch (IOException | UnsupportedOperationException missingOrWindows) {
            return false;
        }
    }
}
