package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A key that does not do what it seems to do gets a warning. */
class IdleKeysTest {
    private static final String BUCKET = "~storage.s3.bucket.name=b ";
    private static final String CONTROLLER = "process.roles=controller listeners=CONTROLLER://localhost:1 ";
    private static final String LOGIN = BUCKET + "~storage.aws.secret.access.key=hush ~storage.aws.access.key.id=";

    /** @param pairs keys with their values, separated by blanks. A tilde stands for {@code rsm.config.} */
    private static List<String> warnings(String pairs) {
        NodeConfig.Builder builder = NodeConfigs.builder();
        for (String pair : pairs.replace("~", "rsm.config.").split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            builder.set(parts[0], parts[1]);
        }
        return builder.build().warnings();
    }

    @ParameterizedTest
    @CsvSource({
        "~storage.key.prefix, ~key.prefix",
        "~storage.s3.prefix, ~key.prefix",
        "key.prefix, ~key.prefix",
        "~s3.region, ~storage.s3.region",
        "~storage.aws.region, ~storage.s3.region",
        "~storage.s3.endpoint, ~storage.s3.endpoint.url",
        "~storage.s3.secret.key, ~storage.aws.secret.access.key",
        "~storage.s3.access.key, ~storage.aws.access.key.id",
        "~storage.encryption.enabled, ~encryption.enabled",
        "rsm.storage.s3.storage.class, ~storage.s3.storage.class"
    })
    void aKeyOfTheStoreAtAnotherLevelGetsItsRightName(String written, String meant) {
        assertThat(warnings(BUCKET + written + "=a"))
                .singleElement()
                .asString()
                .contains("did you mean " + meant.replace("~", "rsm.config.") + "?");
    }

    @ParameterizedTest
    @CsvSource({
        "~key.prefix=a/, rsm.config.key.prefix, tiered storage is off",
        BUCKET + "remote.log.storage.manager.class.name=a.B, s3.bucket.name, remote.log.storage.system.enable",
        "~storage.root=/b ~storage.s3.region=a, s3.region, the store is a folder",
        BUCKET + "~storage.root=/b ~storage.backend.class=io.aiven.kafka.tieredstorage.storage.s3.S3Storage,"
                + " storage.root, the store is a bucket",
        LOGIN + "a ~storage.aws.credentials.provider.class=a.B, provider.class, aws.access.key.id",
        "ottla.console.writes=none, ottla.console.writes, ottla.console.listener",
        "listener.name.plaintext.message.max.bytes=1, plaintext.message.max.bytes, single listener",
        "listener.name.plaintext.num.network.threads=6, plaintext.num.network.threads, single listener",
        CONTROLLER + "num.network.threads=8, num.network.threads, only a controller",
        CONTROLLER + "max.connections.per.ip=8, max.connections.per.ip, only a controller",
        "listener.name.other.max.connections=1, other.max.connections, no listener",
        "process.roles=broker controller.quorum.voters=2@localhost:9093 controller.quorum.auto.join.enable=true,"
                + " auto.join.enable, no controller",
        "process.roles=controller listeners=CONTROLLER://localhost:9093 inter.broker.listener.name=CONTROLLER,"
                + " inter.broker.listener.name, no broker",
        BUCKET + "~storage.s3.sse.kms.key=a, sse.kms.key, unknown key rsm"
    })
    void aKeyWithoutEffectIsNamedWithTheReason(String pairs, String key, String reason) {
        assertThat(warnings(pairs)).singleElement().asString().contains(key, reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${HUSH_ID}", "${env:HUSH}", "${HUSH:-a}", "$HUSH_ID", "$(HUSH)", "%HUSH%", "{{.HUSH}}"})
    void aVariableThatNothingReplacesIsNamedByItsKey(String variable) {
        assertThat(warnings(LOGIN + variable))
                .singleElement()
                .asString()
                .contains(ObjectStoreKeys.ACCESS_KEY, "config.providers")
                .doesNotContain("HUSH");
        assertThat(warnings("broker.rack=" + variable))
                .singleElement()
                .asString()
                .contains("broker.rack");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                LOGIN + "a$B%c",
                "ssl.principal.mapping.rules=RULE:^CN=(?<name>.*)$/${name}/",
                "listener.name.plaintext.max.connections=1",
                CONTROLLER + "num.network.threads=3 listener.name.controller.max.connections=8",
                BUCKET + "remote.log.storage.system.enable=false"
            })
    void aClearSettingGetsNoWarning(String pairs) {
        assertThat(warnings(pairs)).isEmpty();
    }
}
