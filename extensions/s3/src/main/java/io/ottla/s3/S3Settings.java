package io.ottla.s3;

import io.ottla.storage.object.StoreSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** The keys of Aiven's plug-in for S3, with their defaults. The broker has checked the values. */
record S3Settings(StoreSettings.S3 given) {
    static final String PREFIX = "rsm.config.storage.";
    static final String BUCKET = "s3.bucket.name";
    static final String REGION = "s3.region";
    static final String ENDPOINT = "s3.endpoint.url";
    static final String PATH_STYLE = "s3.path.style.access.enabled";
    static final String ACCESS_KEY = "aws.access.key.id";
    static final String SECRET_KEY = "aws.secret.access.key";
    static final String SESSION_TOKEN = "aws.session.token";
    static final String PROVIDER = "aws.credentials.provider.class";

    private static final long PART_BYTES = 25 << 20;

    /** Enough for a part at 100 KB a second. */
    private static final long ATTEMPT_MS = 300_000;

    String bucket() {
        return given.bucket();
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(given.keys().get(key));
    }

    Optional<URI> endpoint() {
        return text(ENDPOINT).map(URI::create);
    }

    /** Few private stores have a host name for each bucket. A file that was written for the plug-in keeps its default. */
    boolean isPathStyle() {
        return text(PATH_STYLE)
                .map(Boolean::parseBoolean)
                .orElse(endpoint().isPresent() && text("backend.class").isEmpty());
    }

    Optional<String> storageClass() {
        return text("s3.storage.class");
    }

    long partBytes() {
        return number("s3.multipart.upload.part.size").orElse(PART_BYTES);
    }

    Duration attemptTimeout() {
        return Duration.ofMillis(number("s3.api.call.attempt.timeout").orElse(ATTEMPT_MS));
    }

    Optional<Duration> callTimeout() {
        return number("s3.api.call.timeout").map(Duration::ofMillis);
    }

    private Optional<Long> number(String key) {
        return text(key).map(Long::valueOf);
    }
}
