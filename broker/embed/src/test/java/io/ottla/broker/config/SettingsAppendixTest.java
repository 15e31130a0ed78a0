package io.ottla.broker.config;

import static io.ottla.testkit.AppendixPage.codeList;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigType;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.AppendixPage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/appendix/settings.md} from the declarations of the keys, and their descriptions. */
class SettingsAppendixTest {
    private final AppendixPage page = new AppendixPage(
            "settings.md", "All settings", "the keys' declarations, and their descriptions in `keys.txt`");

    /** A line of {@code keys.txt}, whose head explains the columns. */
    private record Description(String resource, String key, String byDefault, String manualPage, String meaning) {
        static Description of(String line) {
            String[] cells = line.split(" *\\| *", -1);
            return new Description(cells[0], cells[1], cells[2], cells[3], cells[4]);
        }

        String linkedKey() {
            return manualPage.isEmpty() ? "`" + key + "`" : "[`" + key + "`](../" + manualPage + ".md)";
        }
    }

    @Test
    void eachOwnKeyHasOneDescription() throws IOException {
        assertThat(described("broker").map(Description::key).filter(key -> !key.endsWith("*")))
                .as("the keys of brokers in keys.txt")
                .containsExactlyInAnyOrderElementsOf(OttlaKeys.names().toList());
        assertThat(described("topic").map(Description::key))
                .as("the keys of topics in keys.txt")
                .containsExactlyInAnyOrderElementsOf(ownKeysOf(ConfigResource.Type.TOPIC));
        assertThat(described("group").map(Description::key))
                .as("the keys of groups in keys.txt")
                .containsExactlyInAnyOrderElementsOf(ownKeysOf(ConfigResource.Type.GROUP));
    }

    @Test
    void thePageIsCurrent() throws IOException {
        page.paragraph("This page lists the keys that only Ottla has, and those of Kafka's keys that do not work as"
                + " in Kafka. [Configuration](../configuration.md) says how to set a key.");
        addBrokerKeys();
        page.heading("Ottla's keys of topics");
        addKeys("topic", ConfigDefinitions.topic());
        page.heading("Ottla's keys of share groups");
        addKeys("group", ConfigDefinitions.group());
        page.heading("Kafka's keys that change without a restart");
        page.paragraph("A running broker follows the defaults of topics, the `ssl.*` keys and connection limits of"
                + " a single listener, and these keys: " + codeList(DynamicKeys.FOLLOWED) + ".");
        addKeysWithoutEffect();

        page.assertFileIsCurrent();
    }

    private void addBrokerKeys() throws IOException {
        Map<String, SafeDefaults.Row> safe = new HashMap<>();
        SafeDefaults.inForce(Map.of()).forEach(row -> safe.put(row.key(), row));
        page.heading("Defaults that differ from Kafka's");
        page.table("key of a broker", "default", "with `ottla.defaults=kafka`", "effect of Ottla's default");
        described("broker").filter(line -> safe.containsKey(line.key())).forEach(line -> {
            SafeDefaults.Row row = safe.get(line.key());
            String effect = line.meaning().isEmpty() ? row.change() : row.change() + ". " + line.meaning();
            page.row(line.linkedKey(), "`" + row.value() + "`", line.byDefault(), effect);
        });
        page.heading("Ottla's other keys of brokers");
        page.table("key", "default", "meaning");
        described("broker")
                .filter(line -> !safe.containsKey(line.key()))
                .forEach(line -> page.row(line.linkedKey(), line.byDefault(), line.meaning()));
    }

    private void addKeys(String resource, ConfigDefinitions definitions) throws IOException {
        page.table("key", "default", "meaning");
        described(resource).forEach(line -> {
            String declared = "`" + definitions.get(line.key()).defaultText() + "`";
            page.row(line.linkedKey(), line.byDefault().isEmpty() ? declared : line.byDefault(), line.meaning());
        });
    }

    private void addKeysWithoutEffect() {
        page.heading("Kafka's keys without effect");
        page.paragraph("Ottla accepts these keys, and warns if you change one from its default.");
        page.table("why", "keys");
        for (KeysWithoutEffect row : KeysWithoutEffect.values()) {
            page.row(row.reason(), codeList(row.keys()));
        }
        page.paragraph("With these keys, a class of your own or a feature that Ottla lacks is ignored, with a warning: "
                + codeList(droppedKeys()) + ". Kafka's own assignors, and its selector by rack, work.");
        page.paragraph("With these keys, a class or a feature that Ottla lacks stops the start: "
                + codeList(KeyEffectTable.read().keys("refused")) + ".");
    }

    /** Sets each flag and each key that can name a class, and returns the keys that {@link MissingFeatures} changes. */
    private static List<String> droppedKeys() {
        Map<String, String> given = new HashMap<>();
        for (ConfigKey key : ConfigDefinitions.broker().keys()) {
            if (key.type() == ConfigType.BOOLEAN) {
                given.put(key.name(), Boolean.toString(!Boolean.parseBoolean(key.defaultText())));
            } else if (Set.of(ConfigType.STRING, ConfigType.LIST, ConfigType.CLASS)
                    .contains(key.type())) {
                given.put(key.name(), "com.example.Custom");
            }
        }
        NodeKeys kept = new NodeKeys(new HashMap<>(given), Map.of(), Map.of(), new ArrayList<>());
        MissingFeatures.drop(kept);
        return given.keySet().stream()
                .filter(key -> !given.get(key).equals(kept.get(key)))
                .toList();
    }

    private static List<String> ownKeysOf(ConfigResource.Type type) {
        return OttlaConfigKeys.setByUsers(type).stream().map(ConfigKey::name).toList();
    }

    private static Stream<Description> described(String resource) throws IOException {
        try (InputStream text = OttlaKeys.class.getResourceAsStream("keys.txt")) {
            return new String(text.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(Description::of)
                    .filter(line -> line.resource().equals(resource));
        }
    }
}
