package io.ottla.broker.config;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The keys of Aiven's plug-in for tiered storage, which Ottla takes as its own. */
final class TierKeys {
    static final String ENABLE = "remote.log.storage.system.enable";
    static final String PLUGIN = "remote.log.storage.manager.class.name";
    static final String PREFIX = "rsm.config.key.prefix";

    static final String STORAGE = "rsm.config.storage.";
    static final String BACKEND = STORAGE + "backend.class";
    static final String ROOT = STORAGE + "root";
    static final String BUCKET = STORAGE + "s3.bucket.name";
    static final String REGION = STORAGE + "s3.region";
    static final String ENDPOINT = STORAGE + "s3.endpoint.url";
    static final String PATH_STYLE = STORAGE + "s3.path.style.access.enabled";
    static final String ACCESS_KEY = STORAGE + "aws.access.key.id";
    static final String SECRET_KEY = STORAGE + "aws.secret.access.key";
    static final String SESSION_TOKEN = STORAGE + "aws.session.token";
    static final String PROVIDER = STORAGE + "aws.credentials.provider.class";
    static final String PART_SIZE = STORAGE + "s3.multipart.upload.part.size";
    static final String CALL_TIMEOUT = STORAGE + "s3.api.call.timeout";
    static final String ATTEMPT_TIMEOUT = STORAGE + "s3.api.call.attempt.timeout";
    static final String STORAGE_CLASS = STORAGE + "s3.storage.class";
    static final String CERTIFICATE_CHECK = STORAGE + "aws.certificate.check.enabled";
    static final String COMPRESSION = "rsm.config.compression.enabled";
    static final String ENCRYPTION = "rsm.config.encryption.enabled";
    static final String FORMAT = "rsm.config.segment.format";

    /** A pattern for the beginnings of the plug-in's keys that are harmless to ignore. Most of them tune it. */
    static final String OF_PLUGIN =
            "rsm[.]config[.](chunk|fetch|segment.manifest|upload|metrics|custom|iceberg|structure"
                    + "|key.prefix.mask|compression.heuristic|encryption.key|storage.(overwrite|aws.checksum|s3.legacy))";

    /** The keys whose values are secrets. */
    static final List<String> LOGIN = List.of(ACCESS_KEY, SECRET_KEY, SESSION_TOKEN);

    static final List<String> NAMES = List.of(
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

    private TierKeys() {}

    /** Turns tiered storage on if a store is named. A file with a plug-in is Kafka's, and keeps Kafka's default. */
    static void imply(NodeKeys keys) {
        if ((keys.has(BUCKET) || keys.has(ROOT)) && !keys.has(PLUGIN)) {
            keys.offer(ENABLE, "true");
        }
    }

    /** The key that a name with too many or too few of its words stands for, as in {@code rsm.config.s3.region}. */
    static Optional<String> atAnotherLevel(String name) {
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
