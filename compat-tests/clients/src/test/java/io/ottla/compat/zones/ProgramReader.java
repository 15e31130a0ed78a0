package io.ottla.compat.zones;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A consumer in its own process. The program prints the offset of each record on a line, without end. */
final class ProgramReader implements Reader {
    private final Path output;
    private final Path errors;
    private final Process process;

    ProgramReader(List<String> command, Path folder) throws IOException {
        output = Files.createTempFile(folder, "reader", ".out");
        errors = Files.createTempFile(folder, "reader", ".err");
        process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
    }

    /** Counts the different lines, so that a skipped record shows. */
    @Override
    public long nextOffset() {
        return read(output).lines().distinct().count();
    }

    @Override
    public String errors() {
        return read(errors);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        process.destroyForcibly().onExit().join();
    }
}
