package io.ottla.s3;

import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** The credentials that the SDK finds by itself. If it finds none, the message names the remedy. */
record FoundCredentials(AwsCredentialsProvider source) implements AwsCredentialsProvider, AutoCloseable {
    static final class MissingException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MissingException(RuntimeException cause) {
            super(
                    "there are no credentials; set " + S3Settings.PREFIX + S3Settings.ACCESS_KEY + " and "
                            + S3Settings.PREFIX + S3Settings.SECRET_KEY + ", or give the machine a role",
                    cause);
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return source.resolveCredentials();
        } catch (RuntimeException none) {
            throw new MissingException(none);
        }
    }

    @Override
    public void close() {
        if (source instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
