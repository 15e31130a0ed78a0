package io.ottla.config.codegen;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the files that determine the generator's output: Kafka's jars and the generator itself. The generator does
 * nothing while this list stays the same. The rest of the class path is left out, since it changes with every build.
 */
final class Inputs {

    private Inputs() {}

    /** Returns a line for each file, with its name, size and time of last change. */
    static String describe(String classPath) throws IOException {
        StringBuilder out = new StringBuilder();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            for (Path file : filesOf(Path.of(entry))) {
                out.append(file.getFileName()).append(' ').append(Files.size(file));
                out.append(' ').append(Files.getLastModifiedTime(file)).append('\n');
            }
        }
        return out.toString();
    }

    private static List<Path> filesOf(Path entry) throws IOException {
        if (entry.getFileName().toString().startsWith("kafka") || isThisTool(entry)) {
            try (Stream<Path> files = Files.walk(entry)) {
                return files.filter(Files::isRegularFile).sorted().toList();
            }
        }
        return List.of();
    }

    private static boolean isThisTool(Path entry) {
        Path self = Path.of(Inputs.class.getName().replace('.', '/') + ".class");
        return entry.getFileName().toString().startsWith("ottla-config-codegen") || Files.exists(entry.resolve(self));
    }
}
