package io.ottla.broker.tier;

import io.ottla.broker.config.ObjectStoreKeys;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.StorageSettings;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.storage.object.StoreSettings;
import io.ottla.storage.remote.RemoteKeys;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the settings of a broker that has tiered storage. */
public final class TierReader {
    public static final String DIRECTORY_BUCKET = ".*--xa?-s3";

    private static final String AIVEN = "io.aiven.kafka.tieredstorage.";
    private static final String S3 = AIVEN + "storage.s3.S3Storage";
    private static final String FOLDER = AIVEN + "storage.filesystem.FileSystemStorage";
    private static final long PART_BYTES_MIN = 5 << 20;

    private final Map<String, String> given;

    public TierReader(Map<String, String> given) {
        this.given = given;
    }

    /** Refuses the plug-ins and formats that Ottla lacks. Needs no secrets. */
    public void checkFeatures() {
        allow(
                ObjectStoreKeys.PLUGIN,
                "Ottla cannot read the stores of other plug-ins. For a new store, remove this key and set "
                        + ObjectStoreKeys.BUCKET + " or " + ObjectStoreKeys.ROOT,
                AIVEN + "RemoteStorageManager");
        allow(
                "remote.log.metadata.manager.class.name",
                "no other would learn of Ottla's uploads",
                "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager");
        allow(ObjectStoreKeys.BACKEND, "Ottla has no stores for GCS, Azure or others", S3, FOLDER);
        allow(ObjectStoreKeys.COMPRESSION, "Ottla lacks the plug-in's compression", "false");
        allow(ObjectStoreKeys.ENCRYPTION, "Ottla lacks the plug-in's encryption", "false");
        allow(
                ObjectStoreKeys.CERTIFICATE_CHECK,
                "Ottla always checks; add the authority to Java's trust store",
                "true");
        refuse(
                ObjectStoreKeys.STORAGE + "aws.credentials.file",
                ".+",
                "none; name a file of profiles by AWS_SHARED_CREDENTIALS_FILE");
        refuse(ObjectStoreKeys.STORAGE_CLASS, "GLACIER|DEEP_ARCHIVE", "a class whose objects can be read at once");
        allow(ObjectStoreKeys.FORMAT, "Ottla lacks the format of Iceberg", "kafka");
        allow("remote.log.storage.manager.impl.prefix", "Ottla reads only those keys", "rsm.config.");
    }

    private void allow(String key, String why, String... allowed) {
        if (has(key) && Stream.of(allowed).noneMatch(text(key)::equalsIgnoreCase)) {
            throw SettingsException.wrong(key, text(key), String.join(" or ", allowed) + ", since " + why);
        }
    }

    private void refuse(String key, String pattern, String allowed) {
        if (text(key).matches(pattern)) {
            throw SettingsException.wrong(key, text(key), allowed);
        }
    }

    private void checkNumber(String key, long min) {
        if (has(key) && !(text(key).matches("[0-9]{1,10}") && Long.parseLong(text(key)) >= min)) {
            throw SettingsException.wrong(key, text(key), "a number from " + min + " on, of up to ten digits");
        }
    }

    TierSettings read(ConfigValues values) {
        return TierSettings.of(namesFolder() ? folder(values) : s3(), text(ObjectStoreKeys.PREFIX), values);
    }

    private boolean namesFolder() {
        if (!has(ObjectStoreKeys.BACKEND) && has(ObjectStoreKeys.ROOT) == has(ObjectStoreKeys.BUCKET)) {
            throw SettingsException.about(
                    ObjectStoreKeys.ENABLE,
                    "tiered storage (" + ObjectStoreKeys.ENABLE + ") needs exactly one store: set "
                            + ObjectStoreKeys.BUCKET + " for a bucket, or " + ObjectStoreKeys.ROOT + " for a folder");
        }
        return isFolder();
    }

    /** Like {@link #namesFolder}, but refuses nothing. */
    boolean isFolder() {
        return has(ObjectStoreKeys.BACKEND)
                ? text(ObjectStoreKeys.BACKEND).equalsIgnoreCase(FOLDER)
                : has(ObjectStoreKeys.ROOT);
    }

    private StoreSettings folder(ConfigValues values) {
        need(ObjectStoreKeys.BACKEND, ObjectStoreKeys.ROOT);
        // As a relative path, such a value would put the only copy below the working folder.
        refuse(
                ObjectStoreKeys.ROOT,
                "([~\"']|\\w{2,}:/).*",
                "a plain path, without ~, quotes or a scheme; a bucket goes into " + ObjectStoreKeys.BUCKET);
        Path root = StorageSettings.absolute(ObjectStoreKeys.ROOT, text(ObjectStoreKeys.ROOT));
        List<Path> dirs = StorageSettings.readLogDirs(values);
        String prefix = text(ObjectStoreKeys.PREFIX);
        if (prefix.startsWith("/") || ("/" + prefix).contains("/../")) {
            throw SettingsException.wrong(
                    ObjectStoreKeys.PREFIX, prefix, "a path within the folder, such as cluster-a/");
        }
        Path own = StorageSettings.absolute(ObjectStoreKeys.PREFIX, root + "/" + new RemoteKeys(prefix).own(""));
        if (dirs.stream().anyMatch(own::startsWith)
                || own.startsWith(StorageSettings.readMetadataLogDir(values, dirs))) {
            throw SettingsException.wrong(
                    ObjectStoreKeys.ROOT, root, "a folder outside the log directories, since it gets " + own);
        }
        return new StoreSettings.Folder(root);
    }

    public StoreSettings s3() {
        need(ObjectStoreKeys.BACKEND, ObjectStoreKeys.BUCKET);
        need(ObjectStoreKeys.ACCESS_KEY, ObjectStoreKeys.SECRET_KEY);
        need(ObjectStoreKeys.SECRET_KEY, ObjectStoreKeys.ACCESS_KEY);
        allow(ObjectStoreKeys.PATH_STYLE, "it is a switch", "true", "false");
        refuse(ObjectStoreKeys.REGION, ".*[\\s\"'#/].*", "a name alone, such as eu-west-1");
        checkNumber(ObjectStoreKeys.PART_SIZE, PART_BYTES_MIN);
        checkNumber(ObjectStoreKeys.CALL_TIMEOUT, 1);
        checkNumber(ObjectStoreKeys.ATTEMPT_TIMEOUT, 1);
        String bucket = text(ObjectStoreKeys.BUCKET);
        if (!bucket.matches("[\\w.:-]+|arn:\\S+")) {
            throw SettingsException.about(
                    ObjectStoreKeys.BUCKET,
                    ObjectStoreKeys.BUCKET + " must be a name alone, without s3:// or quotes; a path goes into "
                            + ObjectStoreKeys.PREFIX);
        }
        refuse(
                ObjectStoreKeys.BUCKET,
                DIRECTORY_BUCKET,
                "a general purpose bucket; Ottla cannot use a directory bucket (S3 Express)");
        // The value is not shown, since an address may hold a password.
        if (has(ObjectStoreKeys.ENDPOINT) && !isPlainAddress(text(ObjectStoreKeys.ENDPOINT))) {
            throw SettingsException.about(
                    ObjectStoreKeys.ENDPOINT,
                    ObjectStoreKeys.ENDPOINT + " must be an address such as https://host:9000, without a user");
        }
        return new StoreSettings.S3(
                bucket,
                given.keySet().stream()
                        .filter(key -> key.startsWith(ObjectStoreKeys.STORAGE) && has(key))
                        .collect(Collectors.toUnmodifiableMap(
                                key -> key.substring(ObjectStoreKeys.STORAGE.length()), this::text)));
    }

    private static boolean isPlainAddress(String text) {
        try {
            return text.matches("(?i)https?://[^@?]+") && new URI(text).getHost() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private void need(String key, String other) {
        if (has(key) && !has(other)) {
            throw SettingsException.about(key, key + " is set, so set " + other + " too");
        }
    }

    private boolean has(String key) {
        return !text(key).isEmpty();
    }

    private String text(String key) {
        return given.getOrDefault(key, "").strip();
    }
}
