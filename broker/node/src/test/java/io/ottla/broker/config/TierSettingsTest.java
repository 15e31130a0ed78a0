package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.tier.TierKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys that name a store. */
class TierSettingsTest {
    /** @param pairs keys below {@code rsm.config.} with their values, separated by blanks */
    private static NodeConfig.Builder with(String pairs) {
        NodeConfig.Builder builder = NodeConfigs.builder();
        for (String pair : pairs.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            builder.set("rsm.config." + parts[0], parts[1]);
        }
        return builder;
    }

    @Test
    void namingABucketIsEnough() {
        NodeConfig settings =
                with("storage.s3.bucket.name=b storage.aws.access.key.id=k storage.aws.secret.access.key=hush")
                        .build();

        assertThat(settings.warnings()).isEmpty();
        assertThat(TierKeys.settingsOf(settings).orElseThrow().toString())
                .contains("the bucket b")
                .doesNotContain("hush");
    }

    @Test
    void aStoreStaysOffIfTheFileSaysSoOrIsKafkas() {
        assertThat(TierKeys.settingsOf(with("storage.root=/b")
                        .set(ObjectStoreKeys.ENABLE, "false")
                        .build()))
                .isEmpty();
        assertThat(TierKeys.settingsOf(with("storage.root=/b")
                        .set(ObjectStoreKeys.PLUGIN, "a.Plugin")
                        .build()))
                .isEmpty();
    }

    @Test
    void aMisspeltKeyGetsAHint() {
        assertThat(with("storage.root=/b key.prefx=a").build().warnings())
                .singleElement()
                .asString()
                .contains("did you mean rsm.config.key.prefix?");
    }

    @Test
    void theFileOfKafkasQuickStartIsRefusedWithTheKeyForAFolder() {
        NodeConfig.Builder file = with("dir=/b")
                .set(ObjectStoreKeys.ENABLE, "true")
                .set(ObjectStoreKeys.PLUGIN, "org.apache.kafka.server.log.remote.storage.LocalTieredStorage");

        assertThatThrownBy(file::build).hasMessageContainingAll("remove this key", ObjectStoreKeys.ROOT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key.prefix=a | exactly one store
            storage.root=/b storage.s3.bucket.name=b | exactly one store
            storage.root=data/b | outside the log directories
            storage.root=. key.prefix=data/ | outside the log directories
            storage.root=s3://b/a | a bucket goes into rsm.config.storage.s3.bucket.name
            storage.root=file:/b | a plain path
            storage.root=~/b | a plain path
            storage.root="/b" | a plain path
            storage.s3.bucket.name="b" | or quotes
            storage.s3.bucket.name=b storage.s3.region="eu-west-1" | a name alone
            storage.root=/b key.prefix=../a | within the folder
            storage.root=/b compression.enabled=true | compression
            storage.root=/b encryption.enabled=true | encryption
            storage.root=/b segment.format=iceberg | Iceberg
            storage.backend.class=io.aiven.kafka.tieredstorage.storage.gcs.GcsStorage | GCS
            storage.s3.bucket.name=s3://b/a | without s3://
            storage.s3.bucket.name=b storage.aws.secret.access.key=hush | aws.access.key.id
            storage.s3.bucket.name=b storage.s3.endpoint.url=localhost:9000 | https://host:9000
            storage.s3.bucket.name=b storage.s3.endpoint.url=http://a:hush@localhost | without a user
            """)
    void aWrongSettingStopsTheStart(String pairs, String hint) {
        assertThatThrownBy(with(pairs).set(ObjectStoreKeys.ENABLE, "true")::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(hint)
                .hasMessageNotContaining("hush");
    }
}
