package io.ottla.bench.proc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Removes files from the kernel's page cache, so that the next read comes from the disk. */
public final class PageCache {
    private PageCache() {}

    /**
     * Writes the logs in {@code folder} to the disk and drops them from the page cache. Runs {@code dd}, because Java
     * lacks the system call. Works without root.
     */
    public static void evict(Path folder) throws IOException, InterruptedException {
        List<Path> logs;
        try (Stream<Path> files = Files.walk(folder)) {
            logs = files.filter(file -> file.toString().endsWith(".log")).toList();
        }
        // Without this, other writes and pending deletions would keep the disk busy.
        flush(folder);
        evictFiles(logs);
    }

    /** Writes these files to the disk, and drops only them from the page cache. */
    public static void evictFiles(List<Path> logs) throws IOException, InterruptedException {
        for (Path log : logs) {
            run("dd", "of=" + log, "oflag=nocache", "conv=notrunc,fdatasync", "count=0", "status=none");
        }
    }

    /** Like {@link #evict}, for all files of a folder that no program uses. */
    public static void evictAll(Path folder) throws IOException, InterruptedException {
        flush(folder);
        run(
                "find",
                folder.toString(),
                "-type",
                "f",
                "-size",
                "+0",
                "-exec",
                "dd",
                "if={}",
                "iflag=nocache",
                "count=0",
                "status=none",
                ";");
    }

    /** Writes all changes of the folder's file system to the disk. */
    public static void flush(Path folder) throws IOException, InterruptedException {
        run("sync", "--file-system", folder.toString());
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .inheritIO()
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("this command failed: " + String.join(" ", command));
        }
    }
}
