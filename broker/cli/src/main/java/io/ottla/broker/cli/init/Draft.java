package io.ottla.broker.cli.init;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects new files in a hidden folder, and then moves them to their places. So a run that fails before its end changes
 * nothing, and a running node never reads half a file. Only the owner can read the results.
 *
 * <p>The hidden folder also keeps a second run out.
 */
final class Draft implements AutoCloseable {
    private static final Set<PosixFilePermission> OF_FOLDERS = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OF_FILES = PosixFilePermissions.fromString("rw-------");

    private final Path target;
    private final Path hidden;
    private final Set<String> added = new LinkedHashSet<>();
    private final List<String> replaced = new ArrayList<>();

    Draft(Path target) throws IOException {
        this.target = target;
        this.hidden = target.resolve(".draft");
        Files.createDirectories(target, PosixFilePermissions.asFileAttribute(OF_FOLDERS));
        try {
            Files.createDirectory(hidden, PosixFilePermissions.asFileAttribute(OF_FOLDERS));
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    "another run is writing " + hidden + "; if it was interrupted, delete that folder", e);
        }
    }

    /** Reserves a name that the target lacks so far, and returns its path in the draft. */
    Path add(String name) throws IOException {
        if (!added.add(name) || Files.exists(target.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the name " + target.resolve(name) + " is taken");
        }
        return hidden.resolve(name);
    }

    /** Returns the path in the draft for a file that takes the place of another. */
    Path replace(String name) {
        replaced.add(name);
        return hidden.resolve(name);
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    }

    void commit() throws IOException {
        for (Path each : paths()) {
            Files.setPosixFilePermissions(each, Files.isDirectory(each) ? OF_FOLDERS : OF_FILES);
        }
        for (String name : Stream.concat(added.stream(), replaced.stream()).toList()) {
            Files.createDirectories(target.resolve(name).getParent(), PosixFilePermissions.asFileAttribute(OF_FOLDERS));
            Files.move(hidden.resolve(name), target.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private List<Path> paths() throws IOException {
        try (Stream<Path> all = Files.walk(hidden)) {
            return all.toList();
        }
    }

    @Override
    public void close() throws IOException {
        for (Path each : paths().reversed()) {
            Files.delete(each);
        }
    }
}
