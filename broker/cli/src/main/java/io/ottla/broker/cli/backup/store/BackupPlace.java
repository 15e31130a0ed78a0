package io.ottla.broker.cli.backup.store;

import io.ottla.broker.config.ObjectStoreKeys;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.Secrets;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.SettingsReader;
import io.ottla.broker.config.StorageSettings;
import io.ottla.broker.tier.TierReader;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.object.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder or the bucket of a backup.
 *
 * @param prefix begins each key. It is empty, or ends with a slash
 */
public record BackupPlace(StoreSettings store, String prefix) {
    private static final Pattern BUCKET = Pattern.compile("s3://([^/]+)/*(.*?)/*");

    /** As a relative path, such a text would put the backup below the working folder. */
    private static final Pattern NO_FOLDER = Pattern.compile("\\s*|([~\"']|\\w{2,}:/).*");

    /**
     * @param path a folder, or {@code s3://bucket/prefix}
     * @param storeConfig a file with the keys {@code rsm.config.storage.*}, as for tiered storage
     * @throws SettingsException when the path or a key is wrong
     */
    public static BackupPlace of(String path, Optional<Path> storeConfig) {
        Matcher bucket = BUCKET.matcher(path);
        if (bucket.matches()) {
            if (!bucket.group(1).matches("[\\w.:-]+") || bucket.group(1).matches(TierReader.DIRECTORY_BUCKET)) {
                throw new SettingsException("--path needs the plain name of a general purpose bucket after s3://");
            }
            Map<String, String> given = storeConfig.map(BackupPlace::keysIn).orElse(Map.of());
            StoreSettings store =
                    SettingsReader.withoutVariables(given, System.getenv(), keys -> bucket(bucket.group(1), keys));
            return new BackupPlace(store, bucket.group(2).isEmpty() ? "" : bucket.group(2) + "/");
        }
        if (NO_FOLDER.matcher(path).matches()) {
            throw new SettingsException("--path needs a folder without ~ or quotes, or s3://bucket/prefix");
        }
        if (storeConfig.isPresent()) {
            throw new SettingsException(
                    "--store-config is for a bucket, but --path names a folder; begin it with s3://");
        }
        return new BackupPlace(new StoreSettings.Folder(StorageSettings.absolute("--path", path)), "");
    }

    /** Refuses misspelt keys. Without its endpoint, the backup would go to Amazon. */
    private static Map<String, String> keysIn(Path file) {
        Map<String, String> keys = PropertiesFile.read(file).values();
        for (String key : keys.keySet()) {
            boolean isKnown = ObjectStoreKeys.NAMES.contains(key) || key.matches(ObjectStoreKeys.OF_PLUGIN + ".*");
            Optional<String> meant = ObjectStoreKeys.atAnotherLevel(key);
            if (!isKnown && (key.startsWith(ObjectStoreKeys.STORAGE) || meant.isPresent())) {
                throw new SettingsException(file + " has the unknown key " + Secrets.hiddenInKey(key)
                        + meant.map(name -> "; did you mean " + name + "?").orElse(""));
            }
        }
        return keys;
    }

    private static StoreSettings bucket(String name, Map<String, String> given) {
        Map<String, String> keys = new TreeMap<>(given);
        keys.put(ObjectStoreKeys.BUCKET, name);
        TierReader reader = new TierReader(keys);
        reader.checkFeatures();
        return reader.s3();
    }

    /**
     * Refuses a backup that would write into a broker's data folder. It would be lost with that folder, and the broker
     * would find files that it does not know.
     *
     * @param written a folder within the backup
     */
    public void checkOutsideDataFolders(String written) {
        if (store instanceof StoreSettings.Folder folder) {
            Path first = withoutLinks(folder.root().resolve(written));
            for (Path above = first; above != null; above = above.getParent()) {
                if (Files.exists(above.resolve(MetaProperties.FILE_NAME))) {
                    throw new SettingsException("--path would put the backup into " + above
                            + ", which is a broker's log directory; choose a folder on another disk");
                }
            }
        }
    }

    private static Path withoutLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException notCreatedYet) {
            return path.getParent() == null
                    ? path
                    : withoutLinks(path.getParent()).resolve(path.getFileName());
        }
    }

    /** Rewords a store's advice, which names the bucket by the key of tiered storage. */
    public static String inTermsOfPath(String problem) {
        return problem.replace(ObjectStoreKeys.BUCKET, "the bucket's name in --path");
    }

    @Override
    public String toString() {
        return store + (prefix.isEmpty() ? "" : ", prefix " + prefix);
    }
}
