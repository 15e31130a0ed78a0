package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.KeyEffectTable.Sample;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.UpdateMode;
import io.ottla.controller.image.ClientQuotaKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No setting is accepted in silence. The test gives other values to each key of the generated lists. One of these
 * values must change the {@link ResolvedSettings}, or cause a warning that names the key. Any other key needs a row in
 * {@code key-effects.txt}. So a key of a new Kafka fails here until Ottla reads it, or {@link KeysWithoutEffect} lists
 * it. {@code SettingsAreReadTest} checks that the broker uses each resolved value.
 */
class KeyEffectsTest {
    private static final List<String> ANY_VALUES = List.of(
            "true", "false", "2", "7", "4096", "70000", "123456789", "0.25", "0.75", "-1", "localhost:9", "other");
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final ConfigDefinitions BROKER = ConfigDefinitions.broker();

    private final KeyEffectTable table = KeyEffectTable.read();
    private final Map<String, String> node = new HashMap<>();
    private NodeConfig started;

    /** The node has all features on, since their keys are read only then. It is never started. */
    @BeforeEach
    void configureNode(@TempDir Path folder) {
        node.put("node.id", "1");
        node.put("process.roles", "broker,controller");
        node.put("log.dir", folder.resolve("data").toString());
        node.put("listeners", "SASL_SSL://localhost:1,CONTROLLER://localhost:2,SSL://localhost:8");
        node.put("listener.security.protocol.map", "SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL,SSL:SSL");
        node.put("controller.listener.names", "CONTROLLER");
        node.put("security.inter.broker.protocol", "SASL_SSL");
        node.put("controller.quorum.voters", "1@localhost:2,2@localhost:3");
        node.put("ssl.keystore.location", "keys.p12");
        node.put("ssl.truststore.location", "trusted.p12");
        node.put("sasl.enabled.mechanisms", "OAUTHBEARER,PLAIN");
        node.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        node.put("sasl.mechanism.controller.protocol", "OAUTHBEARER");
        for (String listener : List.of("listener.name.sasl_ssl.", "listener.name.controller.")) {
            node.put(listener + "oauthbearer.sasl.jaas.config", OAUTH + " clientId=a clientSecret=b;");
            node.put(listener + "plain.sasl.jaas.config", PLAIN + " username=a password=b user_a=b;");
        }
        node.put("sasl.oauthbearer.token.endpoint.url", "https://localhost:4/token");
        node.put("sasl.oauthbearer.jwks.endpoint.url", "https://localhost:4/keys");
        node.put("sasl.oauthbearer.expected.issuer", "issuer");
        node.put("sasl.oauthbearer.expected.audience", "kafka");
        node.put("delegation.token.secret.key", "secret");
        node.put("remote.log.storage.system.enable", "true");
        node.put("rsm.config.storage.root", folder.resolve("store").toString());
        node.put("ottla.console.listener", "localhost:5");
        started = nodeWith(Map.of()).build();
    }

    @Test
    void eachKeyOfAFileHasAnEffectOrCausesAWarning() {
        assertThat(started.warnings()).isEmpty();

        assertRowsForAllOthers(
                "file",
                Stream.concat(namesIn(BROKER), OttlaKeys.names()),
                key -> table.keys("refused").contains(key)
                        || changes(key, BROKER, this::resolvedNode)
                        || valuesOf(key, BROKER).anyMatch(value -> warnsAtTheStart(key, value)));
    }

    @Test
    void eachDynamicKeyHasAnEffectOrCausesAWarning() {
        Stream<String> dynamic = Stream.concat(
                BROKER.keys().stream()
                        .filter(key -> key.updateMode() != UpdateMode.READ_ONLY)
                        .map(ConfigKey::name),
                namesIn(ConfigDefinitions.dynamicBrokerOnly()));

        List<String> keys = dynamic.toList();
        assertThat(keys).containsAll(DynamicKeys.FOLLOWED);
        // The broker warns of each key that it does not claim to follow.
        assertRowsForAllOthers(
                "dynamic",
                keys.stream().filter(DynamicKeys::isFollowed),
                key -> changes(
                        key,
                        BROKER,
                        own -> Optional.of(ResolvedSettings.ofRunningBroker(
                                started, started.configs().withDynamicOfThis(own)))));
    }

    @Test
    void eachKeyOfATopicHasAnEffectOrCausesAWarning() {
        assertOwnKeys("topic", ConfigDefinitions.topic(), own -> ResolvedSettings.ofTopic(started.configs(), own));
    }

    @Test
    void eachKeyOfAGroupHasAnEffectOrCausesAWarning() {
        assertOwnKeys("group", ConfigDefinitions.group(), own -> ResolvedSettings.ofGroup(started.configs(), own));
    }

    @Test
    void eachKeyOfClientMetricsAndQuotasHasATest() {
        assertRowsForAllOthers("client-metrics", namesIn(ConfigDefinitions.clientMetrics()), key -> false);
        assertRowsForAllOthers("quota", Stream.of(ClientQuotaKey.values()).map(ClientQuotaKey::text), key -> false);
    }

    @Test
    void aRefusedKeyStopsTheStartByItsName() {
        assertThat(table.keys("refused"))
                .allSatisfy(key -> assertThatThrownBy(nodeWith(Map.of(key, "java.lang.Object"))::build)
                        .isInstanceOf(SettingsException.class)
                        .hasMessageContaining(key));
    }

    /** Also fails if the resolved settings contain raw keys or random values, and so would differ after any change. */
    @Test
    void keysWithoutEffectChangeNothing() {
        assertThat(namesIn(BROKER).filter(key -> KeysWithoutEffect.of(key).isPresent()))
                .isNotEmpty()
                .noneMatch(key -> changes(key, BROKER, this::resolvedNode));
    }

    @Test
    void eachNamedTestExistsAndSetsItsKey() {
        assertThat(table.tests()).allSatisfy(test -> {
            assertThat(Files.readString(test.source()))
                    .withFailMessage("%s lacks the test %s", test.source(), test.method())
                    .containsPattern("@(Parameterized)?Test\\b[^;]*? void " + test.method() + "\\(");
            assertThat(Files.readString(test.setter()).replaceAll("(?s)/\\*\\*.*?\\*/", ""))
                    .withFailMessage("%s does not set %s", test.setter(), test.key())
                    .containsPattern(Pattern.quote(test.key()) + "(?!\\.?\\w)");
        });
    }

    private void assertOwnKeys(
            String kind, ConfigDefinitions definitions, Function<Map<String, String>, List<String>> resolve) {
        assertRowsForAllOthers(
                kind,
                namesIn(definitions),
                key -> changes(key, definitions, resolve.andThen(Optional::of))
                        || valuesOf(key, definitions)
                                .anyMatch(value -> DynamicKeys.ignored(Map.of(key, value), definitions)
                                        .contains(key)));
    }

    private void assertRowsForAllOthers(String kind, Stream<String> keys, Predicate<String> isShown) {
        List<String> all = keys.toList();
        List<String> listed = table.keys(kind);
        assertThat(all).as("keys that have a row of the kind " + kind).containsAll(listed);
        assertThat(all.stream().filter(key -> !listed.contains(key) && !isShown.test(key)))
                .as("silent keys: read them, list them in KeysWithoutEffect, or name a test in a row '%s'", kind)
                .isEmpty();
    }

    private boolean changes(
            String key, ConfigDefinitions definitions, Function<Map<String, String>, Optional<List<String>>> resolve) {
        Map<String, String> context = table.sampleOf(key).map(Sample::context).orElse(Map.of());
        Optional<List<String>> before = resolve.apply(context);
        return valuesOf(key, definitions).anyMatch(value -> {
            Map<String, String> changed = new HashMap<>(context);
            changed.put(key, value);
            Optional<List<String>> after = resolve.apply(changed);
            return after.isPresent() && !after.equals(before);
        });
    }

    /** Returns valid values to try: the table's sample, the neighbours of a default number, and some others. */
    private Stream<String> valuesOf(String name, ConfigDefinitions definitions) {
        Optional<ConfigKey> key = definitions.find(name);
        Stream<String> neighbours = key.map(ConfigKey::defaultValue).orElse(null) instanceof Number number
                ? Stream.of(number.longValue() + 1, number.longValue() - 1).map(String::valueOf)
                : Stream.empty();
        return Stream.of(table.sampleOf(name).map(Sample::value).stream(), neighbours, ANY_VALUES.stream())
                .flatMap(values -> values)
                .filter(value -> key.isEmpty() || isValid(key.get(), value));
    }

    private static boolean isValid(ConfigKey key, String value) {
        try {
            key.parse(value);
            return true;
        } catch (InvalidConfigException invalid) {
            return false;
        }
    }

    private Optional<List<String>> resolvedNode(Map<String, String> changes) {
        return accepted(changes).map(ResolvedSettings::ofNode);
    }

    private boolean warnsAtTheStart(String key, String value) {
        Pattern named = Pattern.compile("(?<![\\w.])" + Pattern.quote(key) + "(?!\\.?\\w)");
        return accepted(Map.of(key, value)).stream()
                .flatMap(settings -> settings.warnings().stream())
                .anyMatch(named.asPredicate());
    }

    /** Empty if a start refuses these changes. */
    private Optional<NodeConfig> accepted(Map<String, String> changes) {
        try {
            return Optional.of(nodeWith(changes).build());
        } catch (SettingsException refused) {
            return Optional.empty();
        }
    }

    private NodeConfig.Builder nodeWith(Map<String, String> changes) {
        Map<String, String> keys = new HashMap<>(node);
        keys.putAll(changes);
        keys.values().removeIf(String::isEmpty);
        return NodeConfigs.builder(keys);
    }

    private static Stream<String> namesIn(ConfigDefinitions definitions) {
        return definitions.keys().stream().map(ConfigKey::name);
    }
}
