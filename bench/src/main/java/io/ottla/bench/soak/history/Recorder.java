package io.ottla.bench.soak.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** Writes a history. Any thread may call it. */
public final class Recorder implements AutoCloseable {
    private final long beganNanos = System.nanoTime();
    private final Writer file;
    private boolean isClosed;

    public Recorder(Path file) throws IOException {
        this.file = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW);
    }

    /** Adds a line. Does nothing after the end, when a client that hung may still wake up. */
    public synchronized void note(Event event) {
        if (isClosed) {
            return;
        }
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        try {
            // Whole lines reach the file, so a run that is ended early can be checked too.
            file.append(Lines.format(nowMs, event)).append('\n').flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        file.close();
    }
}
