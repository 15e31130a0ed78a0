package io.ottla.broker.cli.report;

import static io.ottla.broker.config.Secrets.HIDDEN;

import io.ottla.broker.config.Secrets;
import io.ottla.broker.config.UnknownKeys;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigType;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes settings as {@code key=value}. A value is hidden unless both its key and its form are known to be harmless.
 * The form matters too, since a lost line end or a config provider can put anything into any value.
 */
public final class SettingLines {
    private static final Pattern KEY = Pattern.compile("[a-z0-9_.-]{1,200}");
    private static final Pattern STRAY_LINE = Pattern.compile("\\[line \\d+]");
    private static final Pattern LISTENER_PREFIX = Pattern.compile("^listener\\.name\\.[^.]+\\.");
    private static final Pattern NUMBER_OR_SWITCH = Pattern.compile("(?i)-?\\d+(\\.\\d+)?(E-?\\d+)?|true|false");

    /** A name, a path or an address. Only a node's id may stand before an {@code @}, as in a list of voters. */
    private static final Pattern ITEM = Pattern.compile("(\\d+@)?[\\w./:*\\[\\]-]*");

    private static final Set<ConfigType> NUMBERS_AND_SWITCHES =
            EnumSet.of(ConfigType.BOOLEAN, ConfigType.SHORT, ConfigType.INT, ConfigType.LONG, ConfigType.DOUBLE);

    /** The keys whose texts may be shown. Classes and Ottla's own keys may be shown too. */
    private static final Set<String> TEXTS = Set.of("""
            advertised.listeners authorizer.class.name broker.rack cleanup.policy compression.type config.providers
            controller.listener.names controller.quorum.bootstrap.servers controller.quorum.voters cordoned.log.dirs
            early.start.listeners follower.replication.throttled.replicas group.consumer.assignors
            group.consumer.migration.policy group.coordinator.rebalance.protocols inter.broker.listener.name
            leader.replication.throttled.replicas listener.security.protocol.map listeners log.cleanup.policy log.dir
            log.dirs log.message.timestamp.type message.timestamp.type metadata.log.dir metric.reporters process.roles
            remote.log.storage.manager.class.name replica.selector.class rsm.config.storage.backend.class
            rsm.config.storage.root rsm.config.storage.s3.bucket.name rsm.config.storage.s3.endpoint.url
            rsm.config.storage.s3.path.style.access.enabled rsm.config.storage.s3.region sasl.enabled.mechanisms
            sasl.mechanism.controller.protocol sasl.mechanism.inter.broker.protocol security.inter.broker.protocol
            ssl.cipher.suites ssl.client.auth ssl.enabled.protocols ssl.endpoint.identification.algorithm
            ssl.keystore.location ssl.keystore.type ssl.protocol ssl.truststore.location ssl.truststore.type
            """.split("\\s+"));

    /** The first words of keys. */
    private static final Set<String> FAMILIES = Stream.concat(
                    Stream.of(
                                    ConfigDefinitions.broker(),
                                    ConfigDefinitions.dynamicBrokerOnly(),
                                    ConfigDefinitions.topic())
                            .flatMap(definitions -> definitions.keys().stream())
                            .map(key -> family(key.name())),
                    Stream.of("ottla", "rsm", "rlmm", "super", "allow", "zookeeper", "confluent"))
            .collect(Collectors.toUnmodifiableSet());

    private SettingLines() {}

    /** @param settings a value is null if the broker keeps it secret */
    public static List<String> of(Map<String, String> settings) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .map(each -> line(each.getKey(), each.getValue()))
                        .toList();
    }

    private static String line(String key, String value) {
        if (!isName(key)) {
            return HIDDEN;
        }
        return key + "=" + (value != null && isHarmless(key, value.strip()) ? value.strip() : HIDDEN);
    }

    /** A key of an unknown family may be the rest of a secret that was wrapped to the next line. */
    private static boolean isName(String key) {
        return STRAY_LINE.matcher(key).matches() || (KEY.matcher(key).matches() && FAMILIES.contains(family(key)));
    }

    private static String family(String key) {
        return key.replaceFirst("\\..*", "");
    }

    private static boolean isHarmless(String key, String value) {
        if (Secrets.mayHave(key)) {
            return false;
        }
        String general = LISTENER_PREFIX.matcher(key).replaceFirst("");
        ConfigType type = ConfigDefinitions.broker()
                .find(general)
                .or(() -> ConfigDefinitions.dynamicBrokerOnly().find(general))
                .or(() -> ConfigDefinitions.topic().find(general))
                .map(ConfigKey::type)
                .orElse(ConfigType.STRING);
        if (NUMBERS_AND_SWITCHES.contains(type)) {
            return NUMBER_OR_SWITCH.matcher(value).matches();
        }
        boolean isListed = TEXTS.contains(general)
                || type == ConfigType.CLASS
                || (key.startsWith("ottla.") && UnknownKeys.isKnown(key));
        return isListed && Pattern.compile("\\s*,\\s*").splitAsStream(value).allMatch(ITEM.asMatchPredicate());
    }
}
