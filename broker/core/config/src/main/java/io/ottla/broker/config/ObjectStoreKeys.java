package io.ottla.broker.config;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The names of the keys for an object store. They are those of Aiven's plug-in for tiered storage. */
public final class ObjectStoreKeys {
    public static final String ENABLE = "remote.log.storage.system.enable";
    public static final String PLUGIN = "remote.log.storage.manager.class.name";
    public static final String PREFIX = "rsm.config.key.prefix";

    public static final String STORAGE = "rsm.config.storage.";
    public static final String BACKEND = STORAGE + "backend.class";
    public static final String ROOT = STORAGE + "root";
    public static final String BUCKET = STORAGE + "s3.bucket.name";
    public static final String REGION = STORAGE + "s3.region";
    public static final String ENDPOINT = STORAGE + "s3.endpoint.url";
    public static final String PATH_STYLE = STORAGE + "s3.path.style.access.enabled";
    public static final String ACCESS_KEY = STORAGE + "aws.access.key.id";
    public static final String SECRET_KEY = STORAGE + "aws.secret.access.key";
    public static final String SESSION_TOKEN = STORAGE + "aws.session.token";
    public static final String PROVIDER = STORAGE + "aws.credentials.provider.class";
    public static final String PART_SIZE = STORAGE + "s3.multipart.upload.part.size";
    public static final String CALL_TIMEOUT = STORAGE + "s3.api.call.timeout";
    public static final String ATTEMPT_TIMEOUT = STORAGE + "s3.api.call.attempt.timeout";
    public static final String STORAGE_CLASS = STORAGE + "s3.storage.class";
    public static final String CERTIFICATE_CHECK = STORAGE + "aws.certificate.check.enabled";
    public static final String COMPRESSION = "rsm.config.compression.enabled";
    public static final String ENCRYPTION = "rsm.config.encryption.enabled";
    public static final String FORMAT = "rsm.config.segment.format";

    /** A pattern for the beginnings of the plug-in's keys that are harmless to ignore. Most of them tune it. */
    public static final String OF_PLUGIN =
            "rsm[.]config[.](chunk|fetch|segment.manifest|upload|metrics|custom|iceberg|structure"
                    + "|key.prefix.mask|compression.heuristic|encryption.key|storage.(overwrite|aws.checksum|s3.legacy))";

    /** The keys whose values are secrets. */
    public static final List<String> LOGIN = List.of(ACCESS_KEY, SECRET_KEY, SESSION_TOKEN);

    public static final List<String> NAMES = List.of(
            PREFIX,
            BACKEND,
            ROOT,
            BUCKET,
            ENDPOINT,
            PATH_STYLE,
            ACCESS_KEY,
            SECRET_KEY,
            SESSION_TOKEN,
            COMPRESSION,
            ENCRYPTION,
            FORMAT,
            PART_SIZE,
            CALL_TIMEOUT,
            ATTEMPT_TIMEOUT,
            STORAGE_CLASS,
            CERTIFICATE_CHECK,
            PROVIDER,
            REGION);

    private ObjectStoreKeys() {}

    /** The key that a name with too many or too few of its words stands for, as in {@code rsm.config.s3.region}. */
    public static Optional<String> atAnotherLevel(String name) {
        String key = name.toLowerCase(Locale.ROOT);
        Set<String> words = words(key);
        if (words.isEmpty() || key.matches(OF_PLUGIN + ".*")) {
            return Optional.empty();
        }
        boolean isOfStore = key.startsWith("rsm.");
        return NAMES.stream()
                .filter(known ->
                        isOfStore ? words(known).containsAll(words) : known.endsWith("." + key) && key.contains("."))
                .min(Comparator.comparingInt(known -> words(known).size()));
    }

    private static Set<String> words(String key) {
        Set<String> words = new HashSet<>(List.of(key.split("[._-]")));
        List.of("rsm", "config", "storage", "s3", "aws").forEach(words::remove);
        return words;
    }
}
