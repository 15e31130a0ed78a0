package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key that says who gets in, or with which rights, takes effect or stops the start by name. */
@Guarantee("security-settings")
class ProtectingKeysTest {
    @TempDir
    private Path folder;

    private NodeConfig settings(String... lines) throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), """
                KAFKA_LISTENERS=SASL_SSL://:9092
                ssl.keystore.location=keys.p12
                sasl.enabled.mechanisms=SCRAM-SHA-256
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                """ + String.join("\n", lines));
        return NodeConfigs.builder(PropertiesFile.read(file)).build();
    }

    @ParameterizedTest
    @CsvSource({"super.users, allow.everyone.if.no.acl.found", "KAFKA_SUPER_USERS, KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND"
    })
    void quotesAroundTheAuthorizersValuesAreDropped(String users, String allow) throws IOException {
        NodeConfig settings = settings(users + "=\"User:ops;User:nodes\"", allow + "='true'");

        assertThat(AccessKeys.policy(settings.configs().given()))
                .contains(new AccessPolicy(Set.of("User:ops", "User:nodes"), true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        authoriser.class.name=a.B                            | did you mean authorizer.class.name?
        KAFKA_AUTHORIZER_CLASS=a.B                           | unknown key authorizer.class,
        ssl.client.authentication=required                   | unknown key ssl.client.authentication,
        listener=SSL://:9093                                 | did you mean listeners?
        sasl.oauthbearer.audience=kafka                      | unknown key sasl.oauthbearer.audience,
        connection.max.reauth.ms=1000                        | did you mean connections.max.reauth.ms?
        listeners.name.sasl_ssl.ssl.client.auth=required     | unknown key listeners.name
        listener.name.sals_ssl.ssl.client.auth=required      | has no listener "sals_ssl"
        listener.name.sasl_sl.ssl.client.auth=required       | has no listener "sasl_sl"
        KAFKA_LISTENERS=SSL://:9092&listener.name.outside.ssl.client.auth=required | has no listener "outside"
        listener.name.sasl_ssl.plain.ssl.client.auth=required | has no listener "sasl_ssl.plain"
        listener.name.sasl.ssl.connections.max.reauth.ms=1   | write listener.name.sasl_ssl.connections
        listener.name.sasl_ssl.authorizer.class.name=a.B     | has no effect for a single listener
        KAFKA_CFG_SSL_CLIENT_AUTH=required&KAFKA_SSL_CLIENT_AUTH=none | give different values
        """)
    void aKeyThatWouldHaveNoEffectStopsTheStart(String lines, String message) {
        assertThatThrownBy(() -> settings(lines.split("&")))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message);
    }

    /** The listener IN demands certificates. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        listener.name.out.ssl.client.auht=required
        listener.name.out.ssl.client.authentication=required
        ssl.client.authentication=required
        listener.name.in.ssl.truststore.locaton=ca.p12
        ssl.truststore.path=ca.p12
        ssl.ca.location=ca.pem
        listener.name.out.ssl.enabled.protocol=TLSv1.3
        listener.name.sasl_ssl.oauthbearer.sasl.oauthbearer.expected.audiance=kafka
        KAFKA_LISTENER_NAME_SASL_SSL_SASL_OAUTHBEARER_EXPECTED_ISUER=idp
        sasl.oauthbearer.expected.aud=kafka
        listener.name.sasl_ssl.sasl.enabled.mechanism=SCRAM-SHA-512
        """)
    void aMisspeltRuleThatLeavesOneListenerOpenStopsTheStart(String line) {
        assertThatThrownBy(() -> settings(
                        "KAFKA_LISTENERS=IN://:9091,OUT://:9093,SASL_SSL://:9092",
                        "listener.security.protocol.map=IN:SSL,OUT:SSL,SASL_SSL:SASL_SSL",
                        "inter.broker.listener.name=IN",
                        "sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512",
                        "listener.name.in.ssl.client.auth=required",
                        line))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("less protected");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        superusers=User:a               | did you mean super.users?
        super.users=User:a,User:b       | semicolons between users
        super.users=User:CN=a, O=b      | no blanks after commas
        super.users=user:a              | User: and a name
        super.users=User:"b"            | User: and a name
        super.users=User:a # the admin  | User: and a name
        """)
    void aSuperUserWhoGetsNoRightsCausesAWarning(String line, String message) throws IOException {
        assertThat(settings(line).warnings()).singleElement().asString().contains(message);
    }

    @Test
    void usersThatNoListenerGetsCauseAWarning() throws IOException {
        String module = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ";

        NodeConfig settings = settings(
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_ssl.plain." + module + "user_ops=fern;",
                module + "user_shop=tulip;");

        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .contains("must name a listener and a mechanism")
                .doesNotContain("tulip");
    }

    @Test
    void kafkasDefaultForResourcesWithoutAclsNeedsNoAuthorizer() {
        NodeConfig settings = NodeConfigs.builder()
                .set("allow.everyone.if.no.acl.found", "false")
                .build();

        assertThat(settings.warnings()).singleElement().asString().contains("clients may do everything");
    }

    @Test
    void oauthWithoutKeysIsLeftOutBesideAnotherMechanism() throws IOException {
        NodeConfig settings = settings("sasl.enabled.mechanisms=OAUTHBEARER,SCRAM-SHA-256");

        assertThat(offeredMechanisms(settings)).containsExactly(SaslMechanism.SCRAM_SHA_256);
        assertThat(settings.warnings()).hasSize(1);

        String warning = settings.warnings().getFirst();
        String advisedLine = warning.substring(warning.indexOf("listener.name."));
        assertThat(offeredMechanisms(settings("sasl.enabled.mechanisms=OAUTHBEARER,SCRAM-SHA-256", advisedLine)))
                .contains(SaslMechanism.OAUTHBEARER);
    }

    private static List<SaslMechanism> offeredMechanisms(NodeConfig settings) {
        return ((Security.Sasl) settings.network().listeners().getFirst().security())
                .logins()
                .mechanisms();
    }

    @Test
    void theNameInAWildcardCertificateMayBeASuperUser() throws IOException {
        assertThat(settings("super.users=User:*.kafka.example").warnings()).isEmpty();
    }

    @Test
    void aVariableFindsItsListenerAndMechanismWithSingleUnderscores() throws IOException {
        NodeConfig settings = settings("KAFKA_LISTENER_NAME_SASL_SSL_SCRAM_SHA_256_CONNECTIONS_MAX_REAUTH_MS=7");

        assertThat(settings.configs().given())
                .containsEntry("listener.name.sasl_ssl.scram-sha-256.connections.max.reauth.ms", "7");
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_SSL_KEYSTORE_PASSWORD_FILE", "KAFKA_SSL_KEYSTORE_CREDENTIALS"})
    void aPasswordInAFileIsReadAgain(String variable) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "tulip\n");
        NodeConfig settings = settings(variable + "=\"" + file + "\"");
        Files.writeString(file, "fern\n");

        assertThat(settings.tls(settings.configs()).getFirst().keys().password().value())
                .isEqualTo("fern");
    }

    @Test
    void anEmptyVariableDoesNotTakeTheTrustStoreAway() throws IOException {
        assertThat(settings("KAFKA_SSL_TRUSTSTORE_FILENAME=ca.jks", "KAFKA_SSL_TRUSTSTORE_LOCATION=")
                        .configs()
                        .given())
                .containsEntry("ssl.truststore.location", "/etc/kafka/secrets/ca.jks");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_SSL_SERVICE_HOST=127.0.0.1",
        "KAFKA_TLS_PORT_9093_TCP_PROTO=tcp",
        "sasl.mechanism=PLAIN",
        "sasl.server.authn.async.enable=true",
        "delegation.token.enable=false",
        "authorizer.zookeeper.url=localhost:2181",
        "KAFKA_TLS_ENABLED=true",
        "KAFKA_SSL_ENABLED=true",
        "ssl.enabled.mechanisms=TLSv1.3",
        "KAFKA_SASL_OAUTHBEARER_EXPECTED_SCOPE=test",
        "listener.name.sasl_ssl.ssl.client.auth=required&ssl.client.authentication=REQUIRED&ssl.truststore.location=trust.p12",
        "KAFKA_LISTENERS=SASL_PLAINTEXT://:9092&KAFKA_SSL_ENABLED=false",
        "sasl.enabled.mechanism=SCRAM-SHA-256",
        "listener.name.old.ssl.client.auth=required",
        "listener.name.old.ssl.keystore.location=old.p12",
        "listener.name.old.ssl.keystore.locaton=old.p12",
        "listener.name.sasl_ssl.ssl.enabled.mechanisms=TLSv1.3",
        "ssl.ca.location=ca.pem",
        "super.users=User:ops;Group:admins",
        "sasl.jaas.config=a.B required user_shop=tulip;",
        "authorizer.class.name=&allow.everyone.if.no.acl.found=false",
        "KAFKA_LISTENERS=SSL://:9092&ssl.keystore.password=fern&KAFKA_CERTIFICATE_PASSWORD=fern",
        "KAFKA_BROKER_USER=ops&listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config="
                + "org.apache.kafka.common.security.scram.ScramLoginModule required;",
        "ssl.client.auth=required"
    })
    void aHarmlessKeyOnlyGetsAWarning(String lines) throws IOException {
        assertThat(settings(lines.split("&")).warnings()).hasSize(1);
    }
}
