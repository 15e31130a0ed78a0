package io.ottla.broker.cli.init;

import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundFolders;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The formatted log directory in a host's folder. The first start moves it out, so a later copy of the host's folder
 * reaches neither the node's records nor its identity.
 */
public final class EmptyData {
    static final String NAME = "empty-data";
    static final String NAME_IN_USE = "ottla-data";

    private EmptyData() {}

    /**
     * Makes it the log directory of a node that has none. Does nothing outside a folder of {@code ottla init}.
     *
     * @throws DataFolderException if the log directory may be on a disk or volume that is not mounted
     */
    public static void moveIfNeeded(Path workingFolder, Path dataFolder) throws DataFolderException, IOException {
        Path empty = workingFolder.resolve(NAME);
        if (!Files.exists(empty.resolve(MetaProperties.FILE_NAME))) {
            return;
        }
        Disk disk = FileDisk.forThisSystem();
        Path data = workingFolder.resolve(dataFolder).normalize();
        if (Files.exists(data) && !FoundFolders.isEmpty(disk, data)) {
            return;
        }
        boolean isUsualPlace =
                data.getFileName().toString().startsWith(NAME_IN_USE) && workingFolder.startsWith(data.getParent());
        if (!isUsualPlace || Files.exists(data, LinkOption.NOFOLLOW_LINKS)) {
            throw refusal(empty, data, "is missing or empty");
        }
        try {
            // A rename stays on its file system, so the records never go from a volume into the container itself.
            Files.move(empty, data, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw refusal(empty, data, "cannot be created (" + e + ")");
        }
        disk.forceDirectory(data.getParent());
        disk.forceDirectory(workingFolder);
    }

    private static DataFolderException refusal(Path empty, Path data, String cause) {
        return new DataFolderException("The log directory " + data + " " + cause
                + ". Check --config and log.dirs, and mount its disk. If the node or the disk is new, move the content of "
                + empty + " there");
    }
}
