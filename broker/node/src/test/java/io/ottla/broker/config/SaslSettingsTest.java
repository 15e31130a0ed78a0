package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.security.oauth.TokenSettings;
import io.ottla.broker.security.sasl.OwnLogins;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the settings for the logins of clients at a listener, and for the logins of this node at other nodes. */
class SaslSettingsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String KEY_SET = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String PLAIN_KEY = "listener.name.ext.plain.sasl.jaas.config";
    private static final String SCRAM_KEY = "listener.name.ext.scram-sha-512.sasl.jaas.config";

    @Test
    void aListenersOwnKeysOverrideTheGeneralOnes() {
        SaslSettings logins = logins(Map.of(
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-256",
                "listener.name.ext.sasl.enabled.mechanisms",
                "PLAIN,SCRAM-SHA-512",
                "connections.max.reauth.ms",
                "1",
                "listener.name.ext.connections.max.reauth.ms",
                "60000",
                "listener.name.ext.plain.connections.max.reauth.ms",
                "5000",
                "sasl.server.max.receive.size",
                "1000",
                "connection.failed.authentication.delay.ms",
                "7",
                PLAIN_KEY,
                PLAIN + "user_alice=\"secret\";"));

        assertThat(logins)
                .isEqualTo(new SaslSettings(
                        List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_512),
                        Map.of("alice", "secret"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        1000,
                        Map.of(SaslMechanism.PLAIN, 5_000L, SaslMechanism.SCRAM_SHA_512, 60_000L),
                        7,
                        Set.of()));
    }

    @Test
    void aSingleNodeNeedsNoLoginOfItsOwn() {
        NodeConfig settings = settings(Map.of("sasl.enabled.mechanisms", "SCRAM-SHA-256"));

        assertThat(settings.network().ownLogins()).isEqualTo(OwnLogins.NONE);
    }

    @Test
    void aNodeOfAClusterLogsInAtTheOthers() {
        Map<String, String> keys = cluster();
        keys.put(SCRAM_KEY, SCRAM + "username=\"admin\" password=\"secret\";");

        OwnLogins logins = settings(keys).network().ownLogins();

        assertThat(logins.atBrokers()).hasToString("Optional[SCRAM-SHA-512 as admin]");
        assertThat(logins.atControllers()).isEmpty();
    }

    @Test
    void aNodeOfAClusterWithoutALoginIsRefused() {
        assertThatThrownBy(() -> settings(cluster()))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("set " + SCRAM_KEY + " to org.apache.kafka");
        Map<String, String> noMechanism = cluster();
        noMechanism.remove("sasl.mechanism.inter.broker.protocol");
        assertThatThrownBy(() -> settings(noMechanism))
                .hasMessageContaining("GSSAPI, which is the default of sasl.mechanism.inter.broker.protocol: name"
                        + " another mechanism in sasl.mechanism");
    }

    @Test
    void controllersLogInToEachOtherByScram() {
        Map<String, String> keys = cluster();
        keys.put("listener.security.protocol.map", "EXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
        keys.put("sasl.mechanism.controller.protocol", "SCRAM-SHA-512");
        keys.put("listener.name.controller.scram-sha-512.sasl.jaas.config", SCRAM + "username=a password=secret;");

        assertThat(settings(keys).network().ownLogins().atControllers()).hasToString("Optional[SCRAM-SHA-512 as a]");
    }

    private static Map<String, String> cluster() {
        return new LinkedHashMap<>(Map.of(
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512",
                "listener.security.protocol.map", "EXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "listeners", "EXT://localhost:9092,CONTROLLER://localhost:9093",
                "controller.quorum.voters", "1@localhost:9093,2@localhost:9094"));
    }

    @Test
    void aKerberosLoginNamesItsMissingOptionOrFile() {
        String key = "listener.name.ext.gssapi.sasl.jaas.config";
        String module = "com.sun.security.auth.module.Krb5LoginModule required ";
        refused(Map.of(key, module + "keyTab=a principal=b;"), "lacks the option useKeyTab=true");
        refused(Map.of(key, module + "useKeyTab=true keyTab=a;"), "lacks the option principal=");
        refused(Map.of(key, module + "useKeyTab=true principal=b;"), "lacks the option keyTab=");
        refused(
                Map.of(key, module + "useKeyTab=true keyTab=no-such.keytab principal=b;"),
                "the key tab " + Path.of("no-such.keytab").toAbsolutePath() + " for logins by GSSAPI is missing");
    }

    @Test
    void wrongLoginsAreRefusedWithoutTheirSecrets() {
        refused(
                Map.of(),
                "GSSAPI, which is the default of sasl.enabled.mechanisms: name another mechanism in sasl.enabled");
        refused(Map.of("sasl.enabled.mechanisms", ""), "allowed: at least one of PLAIN");
        refused(Map.of("sasl.enabled.mechanisms", "PLAIN"), "nobody could log in by PLAIN: set " + PLAIN_KEY);
        refused(
                Map.of("sasl.enabled.mechanisms", "PLAIN", PLAIN_KEY, PLAIN + "username=\"a\" password=\"secret\";"),
                "nobody could log in by PLAIN");
        refused(
                Map.of("sasl.enabled.mechanisms", "PLAIN", PLAIN_KEY, PLAIN + "user_a=\"secret\""),
                "wrong value for " + PLAIN_KEY
                        + ": \"[hidden]\" (allowed: a login module with its options; at character");
        refused(
                Map.of("sasl.enabled.mechanisms", "PLAIN", PLAIN_KEY, SCRAM + "user_a=\"secret\";"),
                "nobody could log in by PLAIN: set " + PLAIN_KEY);
        refused(
                Map.of("sasl.enabled.mechanisms", "PLAIN", PLAIN_KEY, "com.example.Own required user_a=\"secret\";"),
                "a text that begins with org.apache.kafka.common.security.plain.PlainLoginModule");
        refused(
                Map.of(
                        "sasl.enabled.mechanisms",
                        "PLAIN",
                        PLAIN_KEY,
                        PLAIN + "user_a=\"secret\";",
                        "listener.name.ext.plain.sasl.server.callback.handler.class",
                        "a.B"),
                "names the class a.B, which is missing");
    }

    @Test
    void tokensNeedKeysAnIssuerAndAnAudience() {
        Map<String, String> keys = new LinkedHashMap<>(Map.of("sasl.enabled.mechanisms", "OAUTHBEARER"));
        refused(keys, "nobody could log in by OAUTHBEARER: set sasl.oauthbearer.jwks.endpoint.url");
        for (String wrong : List.of(
                "issuer.test/keys",
                "ftp://issuer.test/keys",
                "file:///no/such/file",
                "file://issuer.test/",
                "https://")) {
            keys.put(KEY_SET, wrong);
            refused(keys, "wrong value for " + KEY_SET + ": \"" + wrong + "\"");
        }
        keys.put(KEY_SET, "https://issuer.test/keys");
        refused(keys, "OAUTHBEARER needs sasl.oauthbearer.expected.issuer");
        keys.put("listener.name.ext.sasl.oauthbearer.expected.issuer", "https://issuer.test");
        refused(keys, "OAUTHBEARER needs sasl.oauthbearer.expected.audience");
        keys.put("sasl.oauthbearer.allow.unverified.audience", "true");
        assertThat(logins(keys).tokens())
                .contains(new TokenSettings(
                        Optional.of(URI.create("https://issuer.test/keys")),
                        IssuerTls.OF_JAVA,
                        new JwtRules(Optional.of("https://issuer.test"), List.of(), "sub", 30),
                        3_600_000,
                        10_000));
        keys.put("sasl.oauthbearer.jwt.validator.class", "a.B");
        refused(keys, "validators cannot be loaded");
    }

    @Test
    void onlyKafkasHandlerForUnsecuredTokensTurnsTheSignatureCheckOff() {
        String handler = "listener.name.ext.oauthbearer.sasl.server.callback.handler.class";
        String kafka = "org.apache.kafka.common.security.oauthbearer.";
        Map<String, String> keys = new LinkedHashMap<>(Map.of("sasl.enabled.mechanisms", "OAUTHBEARER"));
        keys.put(handler, kafka + "OAuthBearerValidatorCallbackHandler");
        refused(keys, "nobody could log in by OAUTHBEARER");
        keys.put(handler, kafka + "internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler");
        assertThat(logins(keys).tokens().orElseThrow().keys()).isEmpty();
    }

    @Test
    void nodesLogInToEachOtherWithTokens() {
        Map<String, String> keys = cluster();
        keys.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        refused(keys, "this node has no token for its connections to others: set sasl.oauthbearer.token.endpoint.url");

        keys.put("sasl.oauthbearer.token.endpoint.url", "https://issuer.test/token");
        keys.put("sasl.oauthbearer.client.credentials.client.id", "node");
        keys.put("sasl.oauthbearer.client.credentials.client.secret", "secret");

        assertThat(settings(keys).network().ownLogins().atBrokers()).hasToString("Optional[OAUTHBEARER]");
    }

    @Test
    void usersWithoutAMechanismCauseAWarning() {
        for (String key : new String[] {"sasl.jaas.config", "listener.name.ext.sasl.jaas.config"}) {
            assertThat(settings(Map.of("sasl.enabled.mechanisms", "SCRAM-SHA-256", key, SCRAM + ";"))
                            .warnings())
                    .singleElement()
                    .asString()
                    .startsWith(key + " has no effect");
        }
        assertThat(settings(Map.of("sasl.enabled.mechanisms", "SCRAM-SHA-512", SCRAM_KEY, SCRAM + ";"))
                        .warnings())
                .isEmpty();
    }

    private static void refused(Map<String, String> keys, String message) {
        assertThatThrownBy(() -> settings(keys))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    private static SaslSettings logins(Map<String, String> keys) {
        Security security =
                settings(keys).network().listener("EXT").orElseThrow().security();
        return ((Security.Sasl) security).logins();
    }

    private static NodeConfig settings(Map<String, String> keys) {
        NodeConfig.Builder builder = NodeConfigs.builder()
                .set("listeners", "EXT://localhost:0")
                .set("listener.security.protocol.map", "EXT:SASL_PLAINTEXT")
                .set("inter.broker.listener.name", "EXT");
        keys.forEach(builder::set);
        return builder.build();
    }
}
