package io.ottla.broker.config;

import java.util.List;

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
    static final String PART_SIZE = STORAGE + "s3.multipart.upload.part.size";
    static final String CALL_TIMEOUT = STORAGE + "s3.api.call.timeout";
    static final String ATTEMPT_TIMEOUT = STORAGE + "s3.api.call.attempt.timeout";
    static final String STORAGE_CLASS = STORAGE + "s3.storage.class";
    static final String CERTIFICATE_CHECK = STORAGE + "aws.certificate.check.enabled";
    static final String COMPRESSION = "rsm.config.compression.enabled";
    static final String ENCRYPTION = "rsm.config.encryption.enabled";
    static final String FORMAT = "rsm.config.segment.format";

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
            STORAGE + "aws.credentials.provider.class",
            REGION);

    private TierKeys() {}

    /** Turns tiered storage on if a store is named. A file with a plug-in is Kafka's, and keeps Kafka's default. */
    static void imply(NodeKeys keys) {
        if ((keys.has(BUCKET) || keys.has(ROOT)) && !keys.has(PLUGIN)) {
            keys.offer(ENABLE, "true");
        }
    }

    static void warnOfLoneToken(NodeKeys keys) {
        if (keys.has(SESSION_TOKEN) && !keys.has(ACCESS_KEY)) {
            keys.warnings().add(SESSION_TOKEN + " is ignored without " + ACCESS_KEY + " and " + SECRET_KEY);
        }
    }
}
