package io.ottla.broker.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the last lines of a node's log, as they are. */
public final class RecentLog {
    static final int BYTES_MAX = 4 << 20;
    private static final int JOURNAL_TIMEOUT_S = 10;

    private RecentLog() {}

    /** @param file may be a pipe, such as {@code /dev/stdin} */
    public static List<String> inFile(Path file) throws IOException {
        try (InputStream in = new FileInputStream(file.toFile())) {
            if (Files.isRegularFile(file)) {
                in.skipNBytes(Math.max(0, Files.size(file) - BYTES_MAX));
            }
            return lastLines(in);
        }
    }

    /** The log of the service that the package for Debian installs. */
    public static List<String> inJournal() throws IOException {
        Process journal = new ProcessBuilder("journalctl", "--unit=ottla", "--lines=20000", "--output=cat", "--quiet")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture.delayedExecutor(JOURNAL_TIMEOUT_S, TimeUnit.SECONDS).execute(journal::destroy);
        try (InputStream in = journal.getInputStream()) {
            List<String> lines = lastLines(in);
            if (lines.isEmpty()) {
                throw new IOException("journalctl shows no line of the service; run this as root, or give --log");
            }
            return lines;
        }
    }

    private static List<String> lastLines(InputStream in) throws IOException {
        byte[] last = new byte[2 * BYTES_MAX];
        int end = 0;
        for (int count = 0; count >= 0; count = in.read(last, end, last.length - end)) {
            end += count;
            if (end == last.length) {
                System.arraycopy(last, BYTES_MAX, last, 0, BYTES_MAX);
                end = BYTES_MAX;
            }
        }
        int start = Math.max(0, end - BYTES_MAX);
        return new String(last, start, end - start, UTF_8).lines().toList();
    }
}
