package io.ottla.s3;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Builds the SDK's client at its first use, since that takes seconds. Safe from any thread. */
final class LazyClient implements AutoCloseable {
    /** An answer may take this part of the heap, and at least what the longest page of a listing needs. */
    private static final int ANSWERS_IN_HEAP = 32;

    private static final long ANSWER_HEAP_BYTES_MIN = 12 << 20;

    private final S3Settings settings;
    private final Routes routes;
    private final CompletableFuture<S3Client> built = new CompletableFuture<>();

    LazyClient(S3Settings settings, Routes routes) {
        this.routes = routes;
        this.settings = settings;
    }

    synchronized S3Client get() throws IOException {
        if (!built.isDone()) {
            built.complete(build());
        }
        return built.join();
    }

    private S3Client build() throws IOException {
        boolean isAmazon = settings.endpoint().isEmpty();
        Optional<Region> region = settings.text(S3Settings.REGION).map(Region::of);
        S3ClientBuilder builder = S3Client.builder()
                .credentialsProvider(credentials())
                .region(region.orElseGet(() -> regionOfMachine(isAmazon)))
                .crossRegionAccessEnabled(isAmazon && region.isEmpty())
                .forcePathStyle(settings.isPathStyle())
                // Many other stores refuse the SDK's own checksums, and bodies in signed chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .httpClientBuilder(routes.client())
                .overrideConfiguration(calls -> calls.retryStrategy(RetryMode.STANDARD)
                        .addExecutionInterceptor(new BoundedAnswers(Math.max(
                                ANSWER_HEAP_BYTES_MIN, Runtime.getRuntime().maxMemory() / ANSWERS_IN_HEAP)))
                        .apiCallAttemptTimeout(settings.attemptTimeout())
                        .apiCallTimeout(settings.callTimeout().orElse(null)));
        settings.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    /** Without any region, Amazon redirects to that of the bucket, and most other stores accept Amazon's first. */
    private static Region regionOfMachine(boolean isAmazon) {
        AwsRegionProvider local = isAmazon ? new DefaultAwsRegionProviderChain() : new SystemSettingsRegionProvider();
        return new AwsRegionProviderChain(local, () -> Region.US_EAST_1).getRegion();
    }

    private AwsCredentialsProvider credentials() throws IOException {
        Optional<String> accessKey = settings.text(S3Settings.ACCESS_KEY);
        if (accessKey.isPresent()) {
            String secretKey = settings.text(S3Settings.SECRET_KEY).orElseThrow();
            Optional<String> token = settings.text(S3Settings.SESSION_TOKEN);
            return StaticCredentialsProvider.create(
                    token.isPresent()
                            ? AwsSessionCredentials.create(accessKey.get(), secretKey, token.get())
                            : AwsBasicCredentials.create(accessKey.get(), secretKey));
        }
        Optional<String> named = settings.text(S3Settings.PROVIDER);
        return named.isPresent()
                ? FoundCredentials.of(named.get(), NamedProvider.create(named.get()))
                : FoundCredentials.ofMachine(routes);
    }

    /** Does not wait for a client that is being built, but closes that one afterwards. */
    @Override
    public void close() {
        var _ = built.thenAccept(S3Client::close);
    }
}
