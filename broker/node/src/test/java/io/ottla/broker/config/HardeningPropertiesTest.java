package io.ottla.broker.config;

import static io.ottla.broker.security.hardening.HardeningProperty.ALLOWED_LOGIN_MODULES;
import static io.ottla.broker.security.hardening.HardeningProperty.CONFIG_PROVIDERS;
import static io.ottla.broker.security.hardening.HardeningProperty.DISALLOWED_LOGIN_MODULES;
import static io.ottla.broker.security.hardening.HardeningProperty.OAUTH_URLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.security.hardening.HardeningProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Kafka's system properties limit the settings of listeners, mirrors and commands. */
@Isolated("sets system properties")
class HardeningPropertiesTest {
    private static final String LOGIN_FILE = "java.security.auth.login.config";
    private static final String PLAIN = PlainLoginModule.class.getName();
    private static final String SCRAM = ScramLoginModule.class.getName();
    private static final String LOGIN = PLAIN + " required username=a password=x7Kq user_a=x7Kq;";
    private static final String PROVIDER = EnvVarConfigProvider.class.getName();

    private static final Map<String, String> CLIENT =
            Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN);
    private static final Map<String, String> WITH_PROVIDER =
            Map.of("config.providers", "env", "config.providers.env.class", PROVIDER, "num.partitions", "${env:N}");

    @TempDir
    Path folder;

    @AfterEach
    void clearProperties() {
        Stream.of(HardeningProperty.values()).forEach(property -> System.clearProperty(property.propertyName()));
        System.clearProperty(LOGIN_FILE);
    }

    @Test
    void aListenerWithAnUnlistedModuleIsRefused() {
        set(ALLOWED_LOGIN_MODULES, SCRAM);

        assertThatThrownBy(this::plainListener)
                .hasMessageContainingAll(PLAIN, ALLOWED_LOGIN_MODULES.propertyName())
                .hasMessageNotContaining("x7Kq");
    }

    @Test
    void anEmptyListAllowsNoModule() {
        set(ALLOWED_LOGIN_MODULES, "");

        assertThatThrownBy(this::plainListener).hasMessageContaining(ALLOWED_LOGIN_MODULES.propertyName());
    }

    @Test
    void theListOfAllowedModulesPrevails() {
        set(DISALLOWED_LOGIN_MODULES, PLAIN);
        assertThatThrownBy(this::plainListener).hasMessageContaining(DISALLOWED_LOGIN_MODULES.propertyName());

        set(ALLOWED_LOGIN_MODULES, SCRAM + " , " + PLAIN);
        assertThat(plainListener().warnings()).isEmpty();
    }

    @Test
    void eachModuleOfTheLoginFilesSectionMustBeAllowed() throws IOException {
        Path file = Files.writeString(folder.resolve("jaas"), "KafkaServer { " + LOGIN + SCRAM + " required; };");
        System.setProperty(LOGIN_FILE, file.toString());
        set(ALLOWED_LOGIN_MODULES, PLAIN);

        assertThatThrownBy(() -> listener(Map.of("sasl.enabled.mechanisms", "PLAIN")))
                .hasMessageContainingAll(file.toString(), SCRAM);
    }

    @Test
    void aMirrorWithAnUnlistedModuleIsRefused() {
        Map<String, String> keys = new HashMap<>(Map.of("ottla.mirror.old.bootstrap.servers", "localhost:1"));
        CLIENT.forEach((key, value) -> keys.put("ottla.mirror.old." + key, value));
        set(ALLOWED_LOGIN_MODULES, SCRAM);

        assertThatThrownBy(() -> node(keys)).hasMessageContainingAll("ottla.mirror.old.", PLAIN, "forbids");
    }

    @Test
    void aCommandWithAnUnlistedModuleIsRefused() {
        set(ALLOWED_LOGIN_MODULES, SCRAM);

        assertThatThrownBy(() -> command(CLIENT)).hasMessageContainingAll(PLAIN, "forbids");
    }

    @Test
    void aCommandWithAnUnlistedProviderIsRefused() {
        set(CONFIG_PROVIDERS, "none");

        assertThatThrownBy(() -> command(WITH_PROVIDER))
                .hasMessageContainingAll(PROVIDER, CONFIG_PROVIDERS.propertyName());
    }

    @Test
    void aNodeWithAnUnlistedProviderStartsWithOneWarning() {
        set(CONFIG_PROVIDERS, "none");

        NodeConfig settings = node(WITH_PROVIDER);

        assertThat(settings.configs().get("num.partitions")).isEqualTo(3);
        assertThat(settings.warnings()).singleElement().asString().contains(PROVIDER, "refuses dynamic changes");
    }

    @Test
    void aListedProviderCausesNoWarning() {
        set(CONFIG_PROVIDERS, PROVIDER);

        assertThat(node(WITH_PROVIDER).warnings()).isEmpty();
    }

    @Test
    void anEmptyListAllowsNoUrl() {
        set(OAUTH_URLS, "");

        assertThatThrownBy(() -> listener(Map.of(
                        "sasl.enabled.mechanisms", "OAUTHBEARER",
                        "sasl.oauthbearer.expected.issuer", "issuer",
                        "sasl.oauthbearer.expected.audience", "kafka",
                        "sasl.oauthbearer.jwks.endpoint.url", "https://localhost:1/keys")))
                .hasMessageContaining(OAUTH_URLS.propertyName());
    }

    private static void set(HardeningProperty property, String list) {
        System.setProperty(property.propertyName(), list);
    }

    private NodeConfig plainListener() {
        return listener(Map.of(
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_plaintext.plain.sasl.jaas.config", LOGIN));
    }

    private NodeConfig listener(Map<String, String> logins) {
        Map<String, String> keys = new HashMap<>(logins);
        keys.put("listeners", "SASL_PLAINTEXT://localhost:9092");
        return node(keys);
    }

    private NodeConfig node(Map<String, String> keys) {
        return NodeConfigs.builder(keys)
                .environment(Map.of("N", "3"))
                .data(folder)
                .build();
    }

    private ClientSecurity command(Map<String, String> keys) {
        return ClientSecurity.of(GivenKeys.of(keys), folder.resolve("client.properties"));
    }
}
