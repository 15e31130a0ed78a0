package io.ottla.broker.provision.format;

import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the documents of several files, and then reads them together. Each method may throw a {@link WrongDeclarationException}. */
public final class ResourceFiles {
    /** Hidden files are those of editors, and the inner folders of Kubernetes' volumes. Kustomize's own file needs no kind. */
    private static final Pattern OF_RESOURCES =
            Pattern.compile("(?i)(?!kustomization\\.ya?ml$)[^.].*\\.(?:yaml|yml|json)");

    private final List<Field> documents = new ArrayList<>();

    /** Adds a file, or the files with YAML or JSON that lie directly in a folder. */
    public ResourceFiles add(Path path) {
        for (Path file : Files.isDirectory(path) ? filesIn(path) : List.of(path)) {
            documents.addAll(Documents.of(file.toString(), textOf(file)));
        }
        return this;
    }

    /** @param name stands for the stream in messages */
    public ResourceFiles add(String name, InputStream in) {
        try {
            documents.addAll(Documents.of(name, FileText.readVerbatim(in)));
            return this;
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    /**
     * @param secretFolders each may have a password in the file {@code NAME/KEY}
     * @param skipped gets a line for each resource that is left out
     */
    public Declared read(List<Path> secretFolders, Consumer<String> skipped) {
        ResourceReader reader = new ResourceReader(documents, skipped);
        return reader.read(new Passwords(reader.secrets(), secretFolders)::of);
    }

    /** Needs no secrets: each password is {@link Declared.User#UNREAD}. */
    public Declared readWithoutPasswords(Consumer<String> skipped) {
        return new ResourceReader(documents, skipped).read(Passwords::unread);
    }

    static String textOf(Path file) {
        try {
            return FileText.readVerbatim(file);
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    private static List<Path> filesIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            OF_RESOURCES.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unreadable(folder.toString(), e);
        }
    }

    private static WrongDeclarationException unreadable(String name, IOException cause) {
        String reason = switch (cause) {
            case NoSuchFileException missing -> "there is no such file or folder";
            case AccessDeniedException denied -> "this user may not read it";
            case NotTextException notText -> notText.getReason();
            default -> "cannot be read: " + cause.getMessage();
        };
        return new WrongDeclarationException(name, reason);
    }
}
