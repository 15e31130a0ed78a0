package io.ottla.storage.disk;

import java.nio.file.Path;
import java.util.List;

/**
 * Brings a log's folder and parts of its files into the page cache, shortly before the log's thread uses them. Another
 * thread runs the preload, and waits for the disk in place of the log's thread. A preload changes nothing and never
 * fails, so it may run late or not at all.
 */
public record Preload(PageCache pages, Path folder, List<FileEnd> files) implements Runnable {
    /** The last {@code bytes} of a file. */
    public record FileEnd(Path file, int bytes) {
        /** The kernel reads a file's last page before it appends to that page. */
        public static FileEnd forAppend(Path file) {
            return new FileEnd(file, 1);
        }
    }

    @Override
    public void run() {
        files.forEach(end -> pages.loadEnd(end.file(), end.bytes()));
        pages.loadNames(folder);
    }
}
