package io.ottla.broker.config.provider;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Kafka's DirectoryConfigProvider: {@code ${directory:/path:name}} is the whole text of a file in a folder. */
record FolderFiles(AllowedPaths paths) implements ConfigProvider {

    @Override
    public String value(String path, String key) throws NoValueException {
        if (path.isEmpty()) {
            throw new NoValueException("needs a folder and a file in it, as in ${directory:/run/secrets:password}");
        }
        Path folder = paths.find(path);
        if (!Files.isDirectory(folder)) {
            throw new NoValueException("reads files in folders, and " + path + " is no folder");
        }
        if (!isFileIn(folder, key)) {
            throw new NoValueException("finds no file " + key + " in " + path);
        }
        // The file may be a link that leads out of the allowed paths.
        return AllowedPaths.text(paths.find(folder.resolve(key).toString()));
    }

    /** Tells if a name is that of a file directly in this folder. */
    private static boolean isFileIn(Path folder, String name) {
        try {
            Path file = folder.resolve(name);
            return folder.equals(file.normalize().getParent()) && Files.isRegularFile(file);
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
