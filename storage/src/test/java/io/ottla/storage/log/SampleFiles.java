package io.ottla.storage.log;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Carries the files of a stored sample between a zip file and a simulated disk. */
public final class SampleFiles {
    private static final Path ROOT = Path.of("/").toAbsolutePath();

    private SampleFiles() {}

    public static void unpack(String resource, Disk disk) throws IOException {
        try (var zip = new ZipInputStream(SampleFiles.class.getResourceAsStream("/datafolder/" + resource))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = ROOT.resolve(entry.getName());
                disk.createFolders(file.getParent());
                AtomicFile.replace(disk, file, ByteBuffer.wrap(zip.readAllBytes()));
            }
        }
    }

    /** Packs the files whose names begin with {@code prefix}, as a kill would leave them. */
    public static void pack(Disk disk, List<Path> folders, String prefix, Path target) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(target))) {
            for (Path folder : folders) {
                for (String name : disk.list(folder)) {
                    if (name.startsWith(prefix)) {
                        Path file = folder.resolve(name);
                        zip.putNextEntry(new ZipEntry(ROOT.relativize(file).toString()));
                        Channels.newChannel(zip)
                                .write(AtomicFile.read(disk, file).orElseThrow());
                    }
                }
            }
        }
    }
}
