package io.ottla.broker.mirror;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.SourceKeys;
import io.ottla.broker.text.Typos;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * A cluster to copy from: the keys {@code ottla.mirror.NAME.*}, which are those of a client of Kafka.
 *
 * @param name in lower case, since a variable cannot give any other
 */
public record MirrorSettings(String name, List<Endpoint> bootstrapServers, ClientSecurity security) {
    /** @throws SettingsException when a source lacks its address, or has a wrong value */
    public static List<MirrorSettings> of(Map<String, String> given) {
        Map<String, Map<String, String>> bySource = new TreeMap<>();
        given.forEach((key, value) -> {
            Matcher parts = SourceKeys.KEY.matcher(key);
            checkName(key);
            if (parts.matches()) {
                checkUnused(key, parts.group(2));
                bySource.computeIfAbsent(parts.group(1).toLowerCase(Locale.ROOT), any -> new TreeMap<>())
                        .put(parts.group(2), value);
            }
        });
        return bySource.entrySet().stream()
                .map(each -> read(each.getKey(), each.getValue()))
                .toList();
    }

    private static void checkName(String key) {
        if (key.startsWith(OttlaConfigKeys.OF_MIRRORS)
                && key.endsWith(SourceKeys.SERVERS)
                && SourceKeys.clientKeyOf(key).isEmpty()) {
            throw SettingsException.about(
                    key,
                    key + " needs a source's name of up to 64 letters, digits, - and _, as in "
                            + OttlaConfigKeys.OF_MIRRORS + "old." + SourceKeys.SERVERS
                            + ". In a variable, a single _ stands for a dot, and ___ for a hyphen");
        }
    }

    private static void checkUnused(String key, String clientKey) {
        if (!SourceKeys.isUsed(clientKey)
                && (clientKey.startsWith("ssl.")
                        || Typos.closest(clientKey.toLowerCase(Locale.ROOT), Stream.of(SourceKeys.PROTOCOL))
                                .isPresent())) {
            throw SettingsException.about(
                    key, "unknown key " + key + "; a misspelt key could leave TLS off, or less strict than you want");
        }
    }

    private static MirrorSettings read(String name, Map<String, String> keys) {
        String prefix = OttlaConfigKeys.OF_MIRRORS + name + ".";
        if (!keys.containsKey(SourceKeys.SERVERS)) {
            String given = prefix + keys.keySet().iterator().next();
            throw SettingsException.about(
                    given, given + " is set, but the source lacks " + prefix + SourceKeys.SERVERS);
        }
        try {
            return new MirrorSettings(name, servers(keys.get(SourceKeys.SERVERS)), ClientSecurity.ofBroker(keys));
        } catch (SettingsException e) {
            throw SettingsException.about(prefix + e.key(), "the keys " + prefix + "* are wrong: " + e.getMessage());
        }
    }

    private static List<Endpoint> servers(String text) {
        List<Optional<Endpoint>> servers = Stream.of(text.split(",", -1))
                .filter(each -> !each.isBlank())
                .map(each -> Endpoint.parse(each.strip().replaceFirst("^\\w+://", ""))
                        .filter(found -> !found.host().isEmpty() && found.port() > 0))
                .toList();
        if (servers.isEmpty() || servers.contains(Optional.empty())) {
            throw SettingsException.wrong(
                    SourceKeys.SERVERS, text, "host:port, or several of them with commas between");
        }
        return servers.stream().flatMap(Optional::stream).toList();
    }
}
