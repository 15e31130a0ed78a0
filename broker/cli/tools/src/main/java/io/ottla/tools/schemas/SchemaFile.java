package io.ottla.tools.schemas;

import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.TooLargeException;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.StringJoiner;

/** A file with a schema. */
record SchemaFile(Path path, String text, Outline outline) {
    static SchemaFile read(Path path, Format format) {
        return of(path, textOf(path), format);
    }

    static SchemaFile of(Path path, String text, Format format) {
        try {
            return new SchemaFile(path.normalize(), text, format.outlineOf(text));
        } catch (InvalidSchemaException | TooLargeException invalid) {
            throw new FailedException(path + ": " + invalid.getMessage());
        }
    }

    static String textOf(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            Lines lines = new Lines(in, Limits.TEXT_LENGTH_MAX);
            StringJoiner text = new StringJoiner("\n");
            for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
                if (text.add(line.get()).length() > Limits.TEXT_LENGTH_MAX) {
                    throw new IOException("it has more than " + Limits.TEXT_LENGTH_MAX + " characters");
                }
            }
            return text.toString();
        } catch (NoSuchFileException missing) {
            throw new FailedException("there is no file " + path);
        } catch (AccessDeniedException denied) {
            throw new FailedException(path + ": this user may not read it");
        } catch (IOException unreadable) {
            throw new FailedException(path + ": " + unreadable.getMessage());
        }
    }

    /** The same for all spellings of its path. */
    Path place() {
        return path.toAbsolutePath().normalize();
    }
}
