package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.OwnTokenSettings;
import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import io.ottla.broker.security.oauth.TokenTimes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that tell where this node gets the tokens with which it logs in to other nodes. */
class OwnOauthSettingsReaderTest {
    private static final String ADDRESS = "sasl.oauthbearer.token.endpoint.url";
    private static final String ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String SECRET = "sasl.oauthbearer.client.credentials.client.secret";
    private static final String JAAS = "listener.name.inside.oauthbearer.sasl.jaas.config";
    private static final String RETRIEVER = "sasl.oauthbearer.jwt.retriever.class";
    private static final String KAFKA = "org.apache.kafka.common.security.oauthbearer.";

    private final Map<String, String> keys = new HashMap<>(Map.of(ADDRESS, "https://issuer.test/token"));

    private OwnTokenSettings read() {
        return new OwnOauthSettingsReader(new SaslSettingsReader("INSIDE", keys, options -> IssuerTls.OF_JAVA)).read();
    }

    private void refused(String message) {
        assertThatThrownBy(this::read)
                .isInstanceOf(WrongKeyException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void theOptionsOfTheLoginModuleAreEnough() {
        keys.put(JAAS, KAFKA + "OAuthBearerLoginModule required clientId=node clientSecret=\"hunter2\" scope=\"a b\";");

        OwnTokenSettings settings = read();

        assertThat(settings)
                .isEqualTo(new OwnTokenSettings(
                        ADDRESS,
                        URI.create("https://issuer.test/token"),
                        IssuerTls.OF_JAVA,
                        Optional.of(new Client(JAAS, "node", "hunter2", "a b", false)),
                        4_000,
                        4_000,
                        new TokenTimes(0.8, 0.05, 60_000, 300_000, 100, 10_000)));
        assertThat(settings.toString()).contains("node").doesNotContain("hunter2");
    }

    @Test
    void keysOverrideOptionsAndTheListenersOwnKeysOverrideBoth() {
        keys.put(JAAS, KAFKA + "OAuthBearerLoginModule required clientId=old clientSecret=old scope=old;");
        keys.put(ID, "node");
        keys.put(SECRET, "general");
        keys.put("listener.name.inside.oauthbearer." + SECRET, "hunter2");
        keys.put("listener.name.inside.sasl.oauthbearer.scope", "new");
        keys.put("sasl.login.read.timeout.ms", "7");

        assertThat(read().client())
                .contains(new Client("listener.name.inside.oauthbearer." + SECRET, "node", "hunter2", "new", false));
        assertThat(read().readMs()).isEqualTo(7);
    }

    @Test
    void aTokenFileNeedsNoClientSecret(@TempDir Path folder) throws Exception {
        keys.put(RETRIEVER, KAFKA + "FileJwtRetriever");
        refused("wrong value for " + RETRIEVER);

        URI file = Files.createFile(folder.resolve("token.jwt")).toUri();
        keys.put(ADDRESS, file.toString());
        assertThat(read().client()).isEmpty();
        assertThat(read().address()).isEqualTo(file);

        keys.put(RETRIEVER, KAFKA + "ClientCredentialsJwtRetriever");
        refused("a class that fits the address in " + ADDRESS);
        keys.put(RETRIEVER, KAFKA + "JwtBearerJwtRetriever");
        refused("allowed: " + KAFKA + "DefaultJwtRetriever, ");
    }

    @Test
    void aRetrieverThatIsNotKafkasIsRefused() {
        keys.put(RETRIEVER, "a.B");
        refused("wrong value for " + RETRIEVER);
    }

    @Test
    void anEmptyOptionOfTheLoginModuleIsRefused() {
        keys.put(JAAS, KAFKA + "OAuthBearerLoginModule required clientId=node clientSecret=\" \";");
        refused("this node needs a secret");
    }

    @Test
    void missingAndWrongSettingsAreNamed() {
        refused("set " + ID + ", or the option clientId in " + JAAS);
        keys.put(ID, "node");
        refused("set " + SECRET + ", or the option clientSecret in " + JAAS);
        keys.put(SECRET, "hunter2");
        keys.put("sasl.login.retry.backoff.ms", "0");
        refused("wrong value for sasl.login.retry.backoff.ms");
        keys.put("sasl.oauthbearer.assertion.file", "/a");
        refused("wrong value for sasl.oauthbearer.assertion.file");
        keys.put(ADDRESS, "ftp://a:hunter2@issuer.test/");
        refused("wrong value for " + ADDRESS + ": \"ftp://issuer.test/\"");
    }
}
