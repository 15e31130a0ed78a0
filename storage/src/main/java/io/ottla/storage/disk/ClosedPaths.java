package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and folders that other users of the machine cannot read. No ACL of the cluster guards what is in them.
 *
 * <p>A folder is <i>shared</i> if it gives its group more than it gives all users, as with the mode 770, or the 2775 of
 * a volume in Kubernetes. New entries of a shared folder give the group what the umask leaves. All other new entries
 * are only for their owner. On Windows, an entry inherits the rights of its folder.
 */
public final class ClosedPaths {
    private static final int OF_GROUP = 0070;
    private static final int OF_OTHERS = 0007;
    private static final int READ_AND_WRITE = 06;
    private static final int WRITE = 02;
    private static final String MODE = "unix:mode";

    private ClosedPaths() {}

    /** Opens a file. If that creates it, the file follows its folder. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        String letters = isShared(file.toAbsolutePath().getParent()) ? "rw-rw----" : "rw-------";
        return FileChannel.open(file, Set.of(options), atMost(file, letters));
    }

    /** Creates a folder and its missing parents, which follow the nearest folder that exists. */
    static void createFolders(Path folder) throws IOException {
        Path existing = folder.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        Files.createDirectories(folder, atMost(folder, isShared(existing) ? "rwxrwx---" : "rwx------"));
    }

    /**
     * Creates a folder and its missing parents for their owner alone. This suits a folder whose parent has other uses,
     * such as a home directory, whose group may have all users.
     */
    public static void createPrivateFolders(Path folder) throws IOException {
        Files.createDirectories(folder, atMost(folder, "rwx------"));
    }

    /**
     * Takes all rights from other users, and also from the group unless it had more than they. Leaves a path alone that
     * all users may write, such as {@code /tmp}, or that this user may not change, such as another user's volume.
     */
    public static void closeToOthers(Path path) {
        try {
            int mode = (int) Files.getAttribute(path, MODE);
            if ((mode & OF_OTHERS) != 0 && (mode & WRITE) == 0) {
                // Unlike Files.setPosixFilePermissions, this keeps the setgid bit.
                Files.setAttribute(path, MODE, mode & ~(isShared(mode) ? OF_OTHERS : OF_GROUP | OF_OTHERS));
            }
        } catch (IOException | UnsupportedOperationException foreignOrWindows) {
            // New entries are closed all the same.
        }
    }

    private static boolean isShared(Path folder) {
        try {
            return isShared((int) Files.getAttribute(folder, MODE));
        } catch (IOException | UnsupportedOperationException missingOrWindows) {
            return false;
        }
    }

    private static boolean isShared(int mode) {
        return ((mode >> 3) & ~mode & READ_AND_WRITE) != 0;
    }

    private static FileAttribute<?>[] atMost(Path path, String letters) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters))
                }
                : new FileAttribute<?>[0];
    }
}
