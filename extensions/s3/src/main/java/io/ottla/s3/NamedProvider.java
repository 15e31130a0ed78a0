package io.ottla.s3;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Objects;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.utils.IoUtils;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The provider of credentials that a setting names. An embedded broker has its SDK in other packages. A class that was
 * written for the application's SDK has other types there, so its methods are called by name.
 */
final class NamedProvider implements AwsCredentialsProvider, SdkAutoCloseable {
    private final Object provider;
    private final Method resolve;

    private NamedProvider(Object provider) throws NoSuchMethodException {
        this.provider = provider;
        this.resolve = method(provider, "resolveCredentials");
    }

    static AwsCredentialsProvider create(String className) throws IOException {
        try {
            Object created = find(className).getMethod("create").invoke(null);
            return created instanceof AwsCredentialsProvider own ? own : new NamedProvider(created);
        } catch (ReflectiveOperationException unusable) {
            throw new IOException(
                    className + " is no provider of credentials with a method create(); correct or remove "
                            + S3Settings.PREFIX + S3Settings.PROVIDER,
                    unusable);
        }
    }

    private static Class<?> find(String className) throws ClassNotFoundException {
        String ofSdk = AwsCredentialsProvider.class.getName();
        String prefix = ofSdk.substring(0, ofSdk.indexOf("software."));
        try {
            return Class.forName(prefix + className);
        } catch (ClassNotFoundException notOfSdk) {
            return Class.forName(className);
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return copyOf(resolve.invoke(provider));
        } catch (ReflectiveOperationException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw new IllegalStateException(cause.getMessage(), failed);
        }
    }

    private static AwsCredentials copyOf(Object credentials) throws ReflectiveOperationException {
        String accessKey = text(credentials, "accessKeyId");
        String secretKey = text(credentials, "secretAccessKey");
        try {
            return AwsSessionCredentials.create(accessKey, secretKey, text(credentials, "sessionToken"));
        } catch (NoSuchMethodException withoutSession) {
            return AwsBasicCredentials.create(accessKey, secretKey);
        }
    }

    private static String text(Object credentials, String name) throws ReflectiveOperationException {
        return (String) method(credentials, name).invoke(credentials);
    }

    private static Method method(Object owner, String name) throws NoSuchMethodException {
        Method method = owner.getClass().getMethod(name);
        // The class may be a lambda.
        method.trySetAccessible();
        return method;
    }

    @Override
    public void close() {
        IoUtils.closeIfCloseableV2(provider, null);
    }
}
