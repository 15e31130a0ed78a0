package io.ottla.s3;

import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** The role of a service account in Kubernetes. Like the SDK's provider, but it reaches STS by our {@link Routes}. */
final class WebIdentity implements AwsCredentialsProvider, SdkAutoCloseable {
    private final Routes routes;
    private final StsClient sts;
    private final StsWebIdentityTokenFileCredentialsProvider role;

    WebIdentity(Routes routes) {
        this.routes = routes;
        sts = StsClient.builder()
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .region(new AwsRegionProviderChain(new DefaultAwsRegionProviderChain(), () -> Region.AWS_GLOBAL)
                        .getRegion())
                .httpClientBuilder(routes.client())
                .build();
        role = StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .build();
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return role.resolveCredentials();
        } catch (SdkException failure) {
            throw routes.last().isEmpty()
                    ? failure
                    : SdkException.create("through " + routes.last().get() + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        role.close();
        sts.close();
    }
}
