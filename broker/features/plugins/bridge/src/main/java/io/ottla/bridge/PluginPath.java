package io.ottla.bridge;

import io.ottla.broker.text.Distribution;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The places of plug-ins and of Kafka's jars. */
final class PluginPath {
    private PluginPath() {}

    /** The jar of this module. */
    static URL own() {
        return PluginPath.class.getProtectionDomain().getCodeSource().getLocation();
    }

    static Optional<Path> plugins() {
        return Optional.ofNullable(System.getProperty("ottla.plugins"))
                .map(Path::of)
                .or(() -> Distribution.folder("plugins"));
    }

    /** Reads a class path as Java does: {@code folder/*} stands for the jars in that folder. */
    static List<Path> entriesOf(String classPath) {
        List<Path> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (entry.endsWith("*")) {
                entries.addAll(jarsIn(Path.of(entry.substring(0, entry.length() - 1)), 1));
            } else if (!entry.isEmpty()) {
                entries.add(Path.of(entry));
            }
        }
        return entries;
    }

    /** The jars in a folder, in the order of their names. Unreadable folders, such as lost+found, have none. */
    static List<Path> jarsIn(Path folder, int depth) {
        File[] files = folder.toAbsolutePath().toFile().listFiles();
        if (files == null || depth == 0) {
            return List.of();
        }
        Arrays.sort(files);
        List<Path> jars = new ArrayList<>();
        for (File file : files) {
            if (file.isDirectory()) {
                jars.addAll(jarsIn(file.toPath(), depth - 1));
            } else if (file.getName().toLowerCase(Locale.ROOT).endsWith(".jar")) {
                jars.add(file.toPath());
            }
        }
        return Collections.unmodifiableList(jars);
    }
}
