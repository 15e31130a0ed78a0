package io.ottla.broker.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A zip file of texts. Its last text, {@code contents.txt}, names each part, and the cause of each that is missing. */
public final class Archive implements AutoCloseable {
    private final ZipOutputStream zip;
    private final Censor censor;
    private final List<String> added = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    /** Gets something that may not be available. The message of an exception tells the user why. */
    @FunctionalInterface
    public interface Source<T> {
        T get() throws IOException, InterruptedException;
    }

    private Archive(ZipOutputStream zip, Censor censor) {
        this.zip = zip;
        this.censor = censor;
    }

    /** Creates a new file, which only its owner can read from the first moment on. */
    public static Archive create(Path file, Censor censor) throws IOException {
        try {
            var channel = Files.newByteChannel(
                    file,
                    EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return new Archive(new ZipOutputStream(Channels.newOutputStream(channel)), censor);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(file + " exists already; name another file by --output", e);
        } catch (FileSystemException e) {
            throw new IOException("cannot create " + file + "; name a file in a folder of yours by --output", e);
        }
    }

    /**
     * Adds a part, or notes why it is missing.
     *
     * @throws IOException only if the archive cannot be written
     */
    public void add(String name, Source<List<String>> lines) throws IOException, InterruptedException {
        Optional<List<String>> found = attempt(name, lines);
        if (found.isPresent()) {
            write(name, found.get());
            added.add(name);
        }
    }

    /** Gets what several parts need, or notes why they are missing. A report is for faults, so any failure may come. */
    public <T> Optional<T> attempt(String parts, Source<T> source) throws InterruptedException {
        try {
            return Optional.of(source.get());
        } catch (IOException | RuntimeException e) {
            missing.add(parts + ": " + censor.apply(e.getMessage() == null ? e.toString() : e.getMessage()));
            return Optional.empty();
        }
    }

    /** A line for each missing part, with its cause. */
    public List<String> missing() {
        return List.copyOf(missing);
    }

    private void write(String name, List<String> lines) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write((String.join("\n", lines) + "\n").getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        try (zip) {
            List<String> contents = new ArrayList<>(added);
            missing.forEach(line -> contents.add("missing " + line));
            write("contents.txt", contents);
        }
    }
}
