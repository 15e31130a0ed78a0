package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings for S3 that cannot work stop the start, and not the first upload. */
class BucketSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "s3.multipart.upload.part.size, 5242880, 5242879",
        "s3.api.call.timeout, 1, 0",
        "s3.api.call.attempt.timeout, 30000, 30s",
        "s3.storage.class, GLACIER_IR, GLACIER",
        "aws.certificate.check.enabled, true, false",
        "aws.credentials.file, '', /etc/keys"
    })
    void aWrongValueIsNamed(String key, String right, String wrong) {
        assertThat(with(key, right).tier()).isPresent();
        assertThatThrownBy(() -> with(key, wrong)).hasMessageContainingAll(TierKeys.STORAGE + key, wrong);
    }

    private static Settings with(String key, String value) {
        return Settings.builder()
                .set(TierKeys.BUCKET, "logs")
                .set(TierKeys.STORAGE + key, value)
                .build();
    }
}
