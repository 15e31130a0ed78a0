package io.ottla.broker.cli.profile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.ottla.broker.text.option.profile.ProfileFile;
import io.ottla.broker.text.option.profile.Profiles;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.Function;

/** Changes the file of profiles on disk. Only its owner may read it, and a reader never sees half a change. */
public record ProfileStore(Profiles profiles) {

    public Path path() {
        return profiles.path();
    }

    public ProfileFile read() {
        return profiles.read();
    }

    /** Stores a change, and returns its result. Other processes wait with theirs. */
    public ProfileFile change(Function<ProfileFile, String> change) throws IOException {
        try (FileChannel turn = openLock()) {
            turn.lock();
            String text = change.apply(read());
            ProfileFile changed = ProfileFile.parse(text);
            write(text);
            return changed;
        }
    }

    private FileChannel openLock() throws IOException {
        try {
            Files.createDirectories(path().toAbsolutePath().getParent(), permissions("rwx------"));
            return FileChannel.open(path().resolveSibling(".lock"), Set.of(CREATE, WRITE), permissions("rw-------"));
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private void write(String text) throws IOException {
        try {
            // The file may be a link into a collection of the user's settings, which must stay one.
            Path target = Files.exists(path()) ? path().toRealPath() : path().toAbsolutePath();
            Path next = Files.createTempFile(target.getParent(), ".profiles", null, permissions("rw-------"));
            try {
                Files.write(next, text.getBytes(UTF_8), WRITE, SYNC);
                Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(next);
            }
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private IOException cannotWrite(IOException cause) {
        return new IOException("cannot write " + path() + ": " + RefusalReason.of(cause), cause);
    }

    private static FileAttribute<?> permissions(String letters) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
    }
}
