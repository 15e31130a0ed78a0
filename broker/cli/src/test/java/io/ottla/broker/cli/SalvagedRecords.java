package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** For tests: runs {@code ottla salvage --records}. */
public final class SalvagedRecords {
    private SalvagedRecords() {}

    /** The lines that it prints for some data folders. */
    public static List<String> in(Path... folders) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        for (Path folder : folders) {
            new SalvageProgram(out, new PrintStream(new ByteArrayOutputStream(), true, UTF_8))
                    .run(new String[] {"salvage", "--records", folder.toString()});
        }
        return bytes.toString(UTF_8).lines().toList();
    }
}
