package io.ottla.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Packs and unpacks the data folders that releases leave as samples. */
public final class StoredFolders {
    private StoredFolders() {}

    public static void unpack(InputStream zip, Path to) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(zip)) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                Path file = to.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(entries, file);
            }
        }
    }

    /** Zeroes two things: spare room, whose random megabytes cannot be packed, and the boot id of this machine. */
    public static void pack(Path folder, Path zip) throws IOException {
        try (ZipOutputStream entries = new ZipOutputStream(Files.newOutputStream(zip));
                Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
                blank(file);
                entries.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
                Files.copy(file, entries);
            }
        }
    }

    private static void blank(Path file) throws IOException {
        if (file.endsWith("metadata-spare")) {
            Files.write(file, new byte[Math.toIntExact(Files.size(file))]);
        } else if (file.endsWith("ottla-cache-id")) {
            Files.writeString(file, Files.readString(file).replaceFirst("\\S+", new UUID(0, 0).toString()));
        }
    }
}
