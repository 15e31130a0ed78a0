package io.ottla.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes a text file for each library of a package: its licenses by the table {@code image/licenses/libraries}, and the
 * licenses and notices that its jar carries. Exits with 1 if the table lacks a jar. Called by {@code image/parts}.
 */
public final class LicenseCollection {
    private static final Pattern LEGAL_TEXT = Pattern.compile("(?i).*(licen[cs]e|notice|copying).*(?<!\\.class|/)");

    /** A line of the table. */
    private record Work(String jars, String license, String authors, String source) {
        boolean isIn(Path jar) {
            return jar.getFileName().toString().matches(jars + "-[0-9].*");
        }
    }

    private LicenseCollection() {}

    /** @param args the folder with the table, the folder to write to, and the folders with jars */
    public static void main(String[] args) throws IOException {
        Path licenses = Path.of(args[0]);
        Path output = Files.createDirectories(Path.of(args[1]));
        List<Work> table = readTable(licenses.resolve("libraries"));
        for (Path jar : jarsIn(List.of(args).subList(2, args.length))) {
            List<Work> works = table.stream().filter(work -> work.isIn(jar)).toList();
            if (works.isEmpty()) {
                // Ottla's own jars have a line only if they contain libraries.
                if (jar.getFileName().toString().startsWith("ottla-")) {
                    continue;
                }
                System.err.println(
                        "ottla: the license of " + jar + " is unknown; add it to package/image/licenses/libraries");
                System.exit(1);
            }
            try (OutputStream text = Files.newOutputStream(output.resolve(jar.getFileName() + ".txt"))) {
                for (Work work : works) {
                    writeHeading(work.source() + ", under the license " + work.license() + "\n" + work.authors(), text);
                    Files.copy(licenses.resolve(work.license()), text);
                }
                copyLegalTexts(jar, text);
            }
        }
    }

    private static List<Work> readTable(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" *; *", -1))
                .map(cells -> new Work(cells[0], cells[1], cells[2], cells[3]))
                .toList();
    }

    private static List<Path> jarsIn(List<String> folders) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String folder : folders) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(folder), "*.jar")) {
                jars.forEach(all::add);
            }
        }
        return all;
    }

    private static void copyLegalTexts(Path jar, OutputStream text) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_TEXT.matcher(entry.getName()).matches()) {
                    writeHeading(entry.getName() + " of the jar", text);
                    try (InputStream carried = zip.getInputStream(entry)) {
                        carried.transferTo(text);
                    }
                }
            }
        }
    }

    private static void writeHeading(String heading, OutputStream text) throws IOException {
        text.write(("\n===== " + heading + "\n\n").getBytes(StandardCharsets.UTF_8));
    }
}
