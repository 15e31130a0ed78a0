package io.ottla.broker.config.provider;

import io.ottla.broker.config.provider.ConfigProvider.NoValueException;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files that a {@link ConfigProvider} may read.
 *
 * @param roots real paths of files and folders; if there are none, every file may be read
 */
record AllowedPaths(List<Path> roots) {
    /** Far more than any key store or password needs. */
    private static final int FILE_BYTES_MAX = 1 << 24;

    /** Returns empty if one of the paths is relative or does not exist. */
    static Optional<AllowedPaths> parse(String text) {
        List<Path> roots = new ArrayList<>();
        try {
            for (String part : text.isBlank() ? new String[0] : text.split(",")) {
                Path root = Path.of(part.strip());
                if (!root.isAbsolute()) {
                    return Optional.empty();
                }
                roots.add(root.toRealPath());
            }
        } catch (InvalidPathException | IOException e) {
            return Optional.empty();
        }
        return Optional.of(new AllowedPaths(roots));
    }

    /** Returns the real path of a file or folder, with all links resolved. Refuses a path that may not be read. */
    Path find(String path) throws NoValueException {
        Path real;
        try {
            real = Path.of(path).toRealPath();
        } catch (InvalidPathException e) {
            throw new NoValueException("finds no " + path);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
        if (!roots.isEmpty() && roots.stream().noneMatch(real::startsWith)) {
            throw new NoValueException("may not read " + path + ", by its allowed.paths");
        }
        return real;
    }

    /**
     * Returns the text of a file, without a byte-order mark.
     *
     * @param file a result of {@link #find}. This method does not check if the file may be read
     */
    static String text(Path file) throws NoValueException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new NoValueException("reads at most " + FILE_BYTES_MAX + " bytes, and " + file + " has more");
            }
            return FileText.textOf(bytes);
        } catch (NotTextException e) {
            throw new NoValueException("reads text in UTF-8 only, and " + file + " holds something else");
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    private static NoValueException unreadable(String path, IOException e) {
        if (e instanceof NoSuchFileException) {
            String advice = " in " + Path.of("").toAbsolutePath() + "; run the command in the folder that has it";
            return new NoValueException("finds no " + path + (Path.of(path).isAbsolute() ? "" : advice));
        }
        return new NoValueException(
                e instanceof AccessDeniedException
                        ? "has no permission to read " + path
                        : "cannot read " + path + ": " + e.getMessage());
    }
}
