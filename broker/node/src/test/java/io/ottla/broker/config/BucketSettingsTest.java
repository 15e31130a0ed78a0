package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.tier.TierKeys;
import io.ottla.storage.object.StoreSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings for S3 that cannot work stop the start, and not the first upload. */
class BucketSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "s3.multipart.upload.part.size, 5242880, 5242879",
        "s3.bucket.name, logs-s3, logs--use1-az4--x-s3",
        "s3.api.call.timeout, 1, 0",
        "s3.api.call.attempt.timeout, 30000, 30s",
        "s3.storage.class, GLACIER_IR, GLACIER",
        "aws.certificate.check.enabled, true, false",
        "aws.credentials.file, '', /etc/keys"
    })
    void aWrongValueIsNamed(String key, String right, String wrong) {
        assertThat(TierKeys.settingsOf(with(key, right))).isPresent();
        assertThatThrownBy(() -> with(key, wrong)).hasMessageContainingAll(ObjectStoreKeys.STORAGE + key, wrong);
    }

    @Test
    void aSessionTokenReachesTheStore() {
        NodeConfig settings = NodeConfigs.builder()
                .set(ObjectStoreKeys.BUCKET, "logs")
                .set(ObjectStoreKeys.ACCESS_KEY, "id")
                .set(ObjectStoreKeys.SECRET_KEY, "secret")
                .set(ObjectStoreKeys.STORAGE + "aws.session.token", "hush")
                .build();

        assertThat(settings.warnings()).isEmpty();
        assertThat(((StoreSettings.S3)
                                TierKeys.settingsOf(settings).orElseThrow().store())
                        .keys())
                .containsEntry("aws.session.token", "hush");
    }

    @Test
    void aSessionTokenWithoutItsKeysGetsAWarning() {
        assertThat(with("aws.session.token", "hush").warnings())
                .singleElement()
                .asString()
                .contains("aws.session.token is ignored", ObjectStoreKeys.ACCESS_KEY)
                .doesNotContain("hush");
    }

    private static NodeConfig with(String key, String value) {
        return NodeConfigs.builder()
                .set(ObjectStoreKeys.BUCKET, "logs")
                .set(ObjectStoreKeys.STORAGE + key, value)
                .build();
    }
}
