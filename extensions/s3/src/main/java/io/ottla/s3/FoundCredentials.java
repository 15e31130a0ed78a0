package io.ottla.s3;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The credentials of the first source that has any. If none has, the message quotes those that are set up. The SDK's own
 * chain buries their reasons among those of all others, and reaches STS past the proxy. Safe from any thread.
 */
final class FoundCredentials implements AwsCredentialsProvider, AutoCloseable {
    private final List<Source> sources;
    private volatile Optional<Source> lastGood = Optional.empty();

    /** @param isNews tells if a reason says more than that the source is not set up */
    private record Source(String name, AwsCredentialsProvider provider, Predicate<String> isNews) {}

    static final class MissingException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MissingException(List<String> reasons) {
            super("there are no credentials; set " + S3Settings.PREFIX + S3Settings.ACCESS_KEY + " and "
                    + S3Settings.PREFIX + S3Settings.SECRET_KEY + ", or give the machine a role. "
                    + String.join(". ", reasons));
        }
    }

    private FoundCredentials(List<Source> sources) {
        this.sources = sources;
    }

    static FoundCredentials of(String className, AwsCredentialsProvider provider) {
        return new FoundCredentials(List.of(new Source(className, provider, reason -> true)));
    }

    /** The sources of the SDK's default chain, in its order. */
    static FoundCredentials ofMachine(Routes routes) {
        List<Source> sources = new ArrayList<>();
        SdkSystemSetting accessKey = SdkSystemSetting.AWS_ACCESS_KEY_ID;
        sources.add(new Source(
                "Java's properties",
                SystemPropertyCredentialsProvider.create(),
                reason -> System.getProperty(accessKey.property()) != null));
        sources.add(new Source(
                "the variables",
                EnvironmentVariableCredentialsProvider.create(),
                reason -> System.getenv(accessKey.environmentVariable()) != null));
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            sources.add(new Source("the web identity", new WebIdentity(routes.forAnotherService()), reason -> true));
        }
        boolean isProfileNamed =
                !ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow().equals("default");
        sources.add(new Source(
                "the profile",
                ProfileCredentialsProvider.create(),
                reason -> isProfileNamed || !reason.contains("contained no credentials")));
        if (isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)
                || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)) {
            sources.add(new Source(
                    "the container's role",
                    ContainerCredentialsProvider.builder().build(),
                    reason -> true));
        }
        sources.add(new Source(
                "the machine's role",
                InstanceProfileCredentialsProvider.builder().build(),
                reason -> true));
        return new FoundCredentials(sources);
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().isPresent();
    }

    /** Keeps to the source that has worked. If it fails for a while, another identity must not take its place. */
    @Override
    public AwsCredentials resolveCredentials() {
        List<String> reasons = new ArrayList<>();
        for (Source source : lastGood.map(List::of).orElse(sources)) {
            try {
                AwsCredentials found = source.provider().resolveCredentials();
                lastGood = Optional.of(source);
                return found;
            } catch (RuntimeException none) {
                String reason = reasonOf(none);
                if (source.isNews().test(reason)) {
                    reasons.add("From " + source.name() + ": \"" + ForeignText.harmless(reason) + "\"");
                }
            }
        }
        throw new MissingException(reasons);
    }

    /** The failure's own words, and those of its last cause unless they are in them. */
    private static String reasonOf(RuntimeException failure) {
        Throwable root = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .toList()
                .getLast();
        String own = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return root.getMessage() == null || own.contains(root.getMessage()) ? own : own + " " + root.getMessage();
    }

    @Override
    public void close() {
        for (Source source : sources) {
            if (source.provider() instanceof SdkAutoCloseable closeable) {
                closeable.close();
            }
        }
    }
}
