package io.ottla.bench.soak.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The events of a run, in their order. It can be replayed many times, so that nobody has to keep them in memory. */
public interface History {
    void replay(Consumer<Entry> reader);

    static History in(Path file) {
        return reader -> {
            try (BufferedReader lines = Files.newBufferedReader(file)) {
                long number = 0;
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    reader.accept(Lines.parse(++number, line));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }
}
