package io.ottla.broker.config;

import io.ottla.broker.config.provider.ForbiddenProvider;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.broker.text.Typos;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about unknown configuration keys. Each key that looks like a typing error, or belongs to a group or a topic,
 * gets its own line. Keys of other software, such as {@code zookeeper.connect}, share a line if they begin with the same
 * prefix. All other unknown keys share one line.
 */
public final class UnknownKeys {

    /**
     * Patterns for the beginnings of keys that Ottla has no use for, each with the reason. Many configuration files and container images
     * contain these keys.
     */
    private static final List<Map.Entry<String, String>> OF_OTHERS = List.of(
            Map.entry("zookeeper[.]", "Ottla needs no ZooKeeper"),
            Map.entry("jmx[.]", "OTTLA_REMOTE_JMX=true turns on JMX; ottla.metrics.listener offers metrics over HTTP"),
            Map.entry(ObjectStoreKeys.OF_PLUGIN, "only plug-ins of Kafka know them"),
            Map.entry("rlmm[.]config[.]", "Ottla keeps the list of remote segments in the bucket"),
            Map.entry(
                    "ottla[.]mirror[.]",
                    "a source has only bootstrap.servers, security.protocol, ssl.* and sasl.*, and 'ottla mirror start' chooses its topics"),
            Map.entry("confluent[.]", "only Confluent's own server knows them"));

    /** Kafka reads these keys, although its list of a broker's keys lacks them. */
    private static final List<String> UNLISTED =
            List.of("super.users", "allow.everyone.if.no.acl.found", "sasl.oauthbearer.header.urlencode");

    private UnknownKeys() {}

    /** @param places where each key was found */
    static List<String> warnings(Map<String, String> given, Map<String, String> places) {
        List<String> warnings = new ArrayList<>();
        List<String> unexplained = new ArrayList<>(
                given.keySet().stream().filter(key -> !isKnown(key)).sorted().toList());
        unexplained.removeAll(List.of(OttlaKeys.CREATE_TOPICS, OttlaKeys.CREATE_TOPICS_SEPARATOR));
        ForbiddenProvider.in(given).forEach(provider -> unexplained.remove(provider.key()));
        if (unexplained.removeIf(StrayLines::isStandIn)) {
            warnings.add(strayLines(given, places));
        }
        unexplained.removeIf(key -> {
            Optional<String> advice = advice(key);
            advice.ifPresent(text -> warnings.add(ignored(List.of(key), places) + "; " + text));
            return advice.isPresent();
        });
        for (Map.Entry<String, String> reason : OF_OTHERS) {
            List<String> ofOthers = unexplained.stream()
                    .filter(key -> key.matches(reason.getKey() + ".*"))
                    .toList();
            if (!ofOthers.isEmpty()) {
                warnings.add(ignored(ofOthers, places) + ": " + reason.getValue());
                unexplained.removeAll(ofOthers);
            }
        }
        if (!unexplained.isEmpty()) {
            warnings.add(
                    ForeignClasses.mayNamePlugins(given)
                            ? "unknown keys are left to the plug-ins: " + String.join(", ", unexplained)
                            : ignored(unexplained, places));
        }
        return warnings;
    }

    private static String strayLines(Map<String, String> given, Map<String, String> places) {
        List<String> strays =
                given.keySet().stream().filter(StrayLines::isStandIn).toList();
        return places.getOrDefault(strays.getFirst(), strays.getFirst())
                + (strays.size() == 1 ? " is" : " and " + (strays.size() - 1) + " more lines are")
                + " ignored: a setting has the form key=value, and goes on in the next line only after a backslash."
                + " The text is not shown, since it may be a secret";
    }

    private static Optional<String> advice(String key) {
        if (ConfigDefinitions.group().find(key).isPresent()) {
            return Optional.of(misplaced("group", "group." + key));
        }
        if (ConfigDefinitions.topic().find(key).isPresent()) {
            return Optional.of(
                    misplaced("topic", BrokerConfigs.brokerKeyOfTopic(key).orElse("log." + key)));
        }
        return closest(key)
                .or(() -> closest(key, Stream.concat(OttlaKeys.names(), ObjectStoreKeys.NAMES.stream())))
                .or(() -> ObjectStoreKeys.atAnotherLevel(key))
                .map(meant -> "did you mean " + meant + "?"
                        + (meant.equals(ObjectStoreKeys.PREFIX)
                                ? " Change that only while the store has no segments"
                                : ""));
    }

    /** @param defaultKey the name that the broker's default has, if there is one */
    private static String misplaced(String owner, String defaultKey) {
        return isGeneral(defaultKey)
                ? "did you mean " + defaultKey + "?"
                : "set it for each " + owner + ", by 'ottla configs --alter --" + owner + " NAME'";
    }

    private static String ignored(List<String> keys, Map<String, String> places) {
        String named = keys.stream()
                .map(key -> places.containsKey(key) ? key + " (" + places.get(key) + ")" : key)
                .collect(Collectors.joining(", "));
        return keys.size() == 1 ? "unknown key " + named + " is ignored" : "unknown keys are ignored: " + named;
    }

    public static boolean isKnown(String key) {
        return isGeneral(key) || ListenerKey.parse(key).isPresent();
    }

    /** True for a known key without the prefix of a listener. */
    static boolean isGeneral(String key) {
        return ConfigDefinitions.broker().find(key).isPresent()
                || OttlaKeys.has(key)
                || UNLISTED.contains(key)
                || ObjectStoreKeys.NAMES.contains(key);
    }

    /** The key that was probably meant: one of Kafka's, or the key of Ottla that restricts access. */
    static Optional<String> closest(String given) {
        Stream<String> ofKafka =
                Stream.concat(ConfigDefinitions.broker().keys().stream().map(ConfigKey::name), UNLISTED.stream());
        return closest(given, Stream.concat(ofKafka, Stream.of(SaslSettingsReader.GROUPS_CLAIM)));
    }

    private static Optional<String> closest(String given, Stream<String> names) {
        String key = given.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
        return Typos.closest(key, names);
    }
}
