package io.ottla.tools.schemas;

import io.ottla.registry.format.Format;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the file that a name in a schema stands for. It reads local files, and never an address. */
final class ImportSearch {
    private static final int ENTRIES_MAX = 20_000;
    private static final Pattern WITH_SCHEME = Pattern.compile("[a-zA-Z][\\w+.-]*:.*");

    /** @param subject the one that serializers would give it */
    record Found(SchemaFile file, String subject) {}

    private final Format format;
    private final Language language;
    private final Path home;
    private final List<Path> folders;
    private final Map<Path, List<SchemaFile>> filesByFolder = new HashMap<>();

    /** @param importPath is searched before the folder of {@code root} */
    ImportSearch(Format format, SchemaFile root, List<Path> importPath) {
        this.format = format;
        language = Language.valueOf(format.type());
        home = root.path().resolveSibling("");
        folders = Stream.concat(importPath.stream(), Stream.of(home)).toList();
    }

    Optional<Found> find(String name, SchemaFile importer) {
        return switch (language) {
            case PROTOBUF ->
                at(name, Stream.concat(folders.stream(), foldersAbove())).map(file -> new Found(file, name));
            // A name without dots may also mean a type without a namespace.
            case AVRO ->
                defining(name)
                        .or(() -> defining(name.substring(name.lastIndexOf('.') + 1)))
                        .map(file -> new Found(file, file.outline().defined().getFirst()));
            case JSON ->
                at(pathIn(name), Stream.concat(Stream.of(importer.path().resolveSibling("")), folders.stream()))
                        .or(() -> defining(addressOf(name, importer)))
                        .map(file -> new Found(file, subjectOfJson(file)));
        };
    }

    /** Protobuf's paths begin at the top of a tree of files. */
    private Stream<Path> foldersAbove() {
        return Stream.iterate(home.resolve(".."), folder -> folder.resolve(".."))
                .limit(home.toAbsolutePath().normalize().getNameCount());
    }

    private Optional<SchemaFile> at(String relative, Stream<Path> bases) {
        if (relative.startsWith("/") || relative.contains("\0")) {
            return Optional.empty();
        }
        return bases.map(base -> base.resolve(relative).normalize())
                .filter(Files::isRegularFile)
                .findFirst()
                .map(path -> SchemaFile.read(path, format));
    }

    private static String pathIn(String reference) {
        try {
            return URLDecoder.decode(reference.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return reference;
        }
    }

    private static String addressOf(String reference, SchemaFile importer) {
        try {
            return importer.outline().defined().stream()
                    .findFirst()
                    .map(id -> URI.create(id).resolve(reference).toString())
                    .orElse(reference);
        } catch (IllegalArgumentException noUri) {
            return reference;
        }
    }

    /** An absolute {@code $id}, or else the path from the nearest folder that also holds the first file. */
    private String subjectOfJson(SchemaFile file) {
        return file.outline().defined().stream()
                .filter(WITH_SCHEME.asMatchPredicate())
                .findFirst()
                .orElseGet(() -> home.toAbsolutePath()
                        .normalize()
                        .relativize(file.place())
                        .toString()
                        .replaceFirst("^(\\.\\./)+", ""));
    }

    /** Prefers a file that is about this name to those that only contain it. */
    private Optional<SchemaFile> defining(String name) {
        for (Path folder : folders) {
            List<SchemaFile> all = filesByFolder.computeIfAbsent(folder, this::filesBelow).stream()
                    .filter(file -> file.outline().defined().contains(name))
                    .toList();
            List<SchemaFile> own = all.stream()
                    .filter(file -> file.outline().defined().getFirst().equals(name))
                    .toList();
            List<SchemaFile> best = own.isEmpty() ? all : own;
            if (best.stream().map(SchemaFile::text).distinct().count() > 1) {
                throw new FailedException("several files define '" + name + "': "
                        + best.stream().map(file -> file.path().toString()).collect(Collectors.joining(", "))
                        + "; name the folder of the right one by --import-path");
            }
            if (!best.isEmpty()) {
                return Optional.of(best.getFirst());
            }
        }
        return Optional.empty();
    }

    /** Leaves out hidden entries, and links to folders. */
    private List<SchemaFile> filesBelow(Path top) {
        List<SchemaFile> files = new ArrayList<>();
        Deque<Path> waiting = new ArrayDeque<>(entriesOf(top));
        for (int seen = 0; !waiting.isEmpty(); seen++) {
            if (seen == ENTRIES_MAX) {
                throw new FailedException(top.toAbsolutePath()
                        + " has too many files to search for imports; name their folder by --import-path");
            }
            Path entry = waiting.remove();
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                waiting.addAll(entriesOf(entry));
            } else if ((language.hasEndingOf(entry) || Language.JSON.hasEndingOf(entry))
                    && Files.isRegularFile(entry)) {
                try {
                    files.add(SchemaFile.read(entry, format));
                } catch (FailedException unreadable) {
                    // It may be unrelated, or the very file that is wanted.
                    if (language.hasEndingOf(entry)) {
                        Program.say("the search for imports skips " + unreadable.getMessage());
                    }
                }
            }
        }
        return files;
    }

    private static List<Path> entriesOf(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException unreadable) {
            Program.say("the search for imports skips " + folder + ", which cannot be read");
            return List.of();
        }
    }
}
