package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.tier.TierKeys;
import io.ottla.controller.configdef.ConfigDescriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets are taken literally, and no refusal, warning or description shows them. Each one here contains "hush". */
class SecretsTest {
    private static final String OAUTH = """
            listeners=SASL_PLAINTEXT://localhost:0
            sasl.enabled.mechanisms=OAUTHBEARER
            sasl.oauthbearer.expected.issuer=a
            sasl.oauthbearer.expected.audience=b
            sasl.oauthbearer.jwks.endpoint.url=""";

    @TempDir
    private Path folder;

    private GivenKeys file(String text) {
        try {
            return PropertiesFile.read(Files.writeString(folder.resolve("my.properties"), text));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** All that a user can get to see of these keys. */
    private static String shown(Supplier<GivenKeys> source) {
        try {
            GivenKeys given = source.get();
            NodeConfig settings = NodeConfigs.builder(given).build();
            return given + " " + settings + " " + TierKeys.settingsOf(settings)
                    + new ConfigDescriptions(settings.configs()).ofBroker()
                    + TrialStart.ofFile(given, NodeConfigs.featureKeys());
        } catch (SettingsException e) {
            return e.getMessage();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'x7-hush", "\"hush\"", "hush;", "hush,,", "\"hush\" a"})
    void secretsStayAsTheyAre(String secret) {
        for (String key : List.of(
                ObjectStoreKeys.ACCESS_KEY,
                ObjectStoreKeys.SECRET_KEY,
                ObjectStoreKeys.SESSION_TOKEN,
                "delegation.token.secret.key")) {
            String variable = "KAFKA_" + key.toUpperCase(Locale.ROOT).replace('.', '_');

            assertThat(file(key + "=" + secret).values()).isEqualTo(Map.of(key, secret));
            assertThat(KafkaVariables.read(Map.of(variable, secret)).values()).isEqualTo(Map.of(key, secret));
            assertThat(shown(() -> file(key + "=" + secret))).doesNotContain("hush");
        }
    }

    @Test
    void quotesAroundAKeyOfTheStoreGetAWarning() {
        GivenKeys given = file(ObjectStoreKeys.BUCKET + "=b\n" + ObjectStoreKeys.ACCESS_KEY + "=a\n"
                + ObjectStoreKeys.SECRET_KEY + "='hush'");

        assertThat(NodeConfigs.builder(given).build().warnings())
                .singleElement()
                .asString()
                .contains(ObjectStoreKeys.SECRET_KEY, "quotes")
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsm.config.storage.s3.endpoint.url='https://me:hush@localhost",
                "rsm.config.storage.s3.endpoint.url='me:hush@localhost",
                "rsm.config.storage.s3.endpoint.url=\"https://localhost?signature=hush",
                "rsm.config.storage.s3.bucket.name='s3://me:a/hush@b",
                "rsm.config.storage.root=s3://me:hush@b",
                "listeners=PLAINTEXT://me:hush@localhost:1",
                "ottla.metrics.listener=http://me:hush@localhost:1",
                OAUTH + "https://me:hush@localhost/keys",
                OAUTH + "https://me:hush/a#@localhost/keys",
                OAUTH + "me:hush@localhost/keys",
                OAUTH + "htps://localhost/keys?key=hush"
            })
    void aLoginInAnAddressIsHidden(String text) {
        assertThat(shown(() -> file(text))).doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.key.password=\nx7-hush",
                "ssl.key.password=\nhush=word",
                "ssl.key.password=\nmy.hush",
                "ssl.key.pasword=\nhush word",
                "KAFKA_SSL_KEY_PASSWORD=\nhush:1",
                "#ssl.key.password=\nhush",
                "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nMIIhush+/a\nhush==\n-----END PRIVATE KEY-----",
                "sasl.jaas.config=a.B required\n  password=\"a\n  hush b\";",
                "ssl.key.passwordhush",
                "ssl.key.password\"hush\"",
                "ssl.key.password-hush=",
                "KAFKA_SSL_KEY_PASSWORDhush",
                "num.partitions=3\\\nssl.key.password=hush",
                "num.partitions=3 ssl.key.pasword=hush",
                "broker.rack=a\\\nrsm.config.storage.aws.secret.access.key=hush",
                "broker.rack: a\\\nrsm.config.storage.aws.secret.access.key: hush",
                "broker.rack=a\\\nrsm.config.storage.azure.account.key=hush",
                "broker.rack a\\\nssl.key.password hush",
                "broker.rack=a\\\nAWS_SECRET_ACCESS_KEY=hush",
                "num.partitions: 3 ssl.key.pasword: hush",
                "KAFKA_BROKER_RACK=a KAFKA_SSL_KEY_PASSWORD=hush",
                "KAFKA_SSL_KEY_PASSWORD_FILE='hush"
            })
    void aBrokenLineIsNamedByItsNumber(String text) {
        assertThat(shown(() -> file("node.id=1\n" + text)))
                .containsPattern("line \\d|KAFKA_")
                .doesNotContain("hush");
    }

    /** An argument is split only at an equals sign, which a secret may end with. */
    @ParameterizedTest
    @ValueSource(strings = {":", ": ", " "})
    void aSecretAfterTheSeparatorOfAFileIsNoPartOfAKey(String separator) {
        assertThat(shown(() -> GivenKeys.of(Map.of(ObjectStoreKeys.SECRET_KEY + separator + "hush", ""))))
                .contains(ObjectStoreKeys.SECRET_KEY)
                .doesNotContain("hush");
    }

    @Test
    void aMisspeltSecretKeyIsNamedWithoutItsValue() {
        assertThat(shown(() -> file("rsm.config.storage.aws.secret.acess.key='hush")))
                .contains("did you mean " + ObjectStoreKeys.SECRET_KEY)
                .doesNotContain("hush");
    }

    @Test
    void keysOfPluginsMayFollowASecret() {
        assertThat(file("ssl.key.password=a\nport=1\nssl.keystore.password=\nmy.flag=\nMy.Secret.Name b")
                        .values())
                .containsKeys("port", "my.flag", "My.Secret.Name");
    }
}
