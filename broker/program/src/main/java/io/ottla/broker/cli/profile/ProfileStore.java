package io.ottla.broker.cli.profile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.FileText;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps the file of profiles on disk. Only its owner may read it, and a reader never sees half a change.
 *
 * @param launcher the script {@code bin/ottla}, which has the parser
 */
public record ProfileStore(Path path, Path launcher) {

    /** @throws SettingsException when the file has a wrong line */
    public ProfileFile read() throws IOException {
        try {
            return new ProfileParser(launcher).parse(FileText.read(path));
        } catch (NoSuchFileException none) {
            return new ProfileFile(List.of(), List.of());
        } catch (SettingsException e) {
            throw new SettingsException(path + ", " + e.getMessage());
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + RefusalReason.of(e), e);
        }
    }

    /** Stores a change, and returns its result. Other processes wait with theirs. */
    public ProfileFile change(Function<ProfileFile, String> change) throws IOException {
        try (FileChannel turn = openLock()) {
            turn.lock();
            String text = change.apply(read());
            ProfileFile changed = new ProfileParser(launcher).parse(text);
            write(text);
            return changed;
        }
    }

    private FileChannel openLock() throws IOException {
        try {
            Files.createDirectories(path.toAbsolutePath().getParent(), permissions("rwx------"));
            return FileChannel.open(path.resolveSibling(".lock"), Set.of(CREATE, WRITE), permissions("rw-------"));
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private void write(String text) throws IOException {
        try {
            // The file may be a link into a collection of the user's settings, which must stay one.
            Path target = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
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
        return new IOException("cannot write " + path + ": " + RefusalReason.of(cause), cause);
    }

    private static FileAttribute<?> permissions(String letters) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
    }
}
