package io.ottla.broker.cli.init;

import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.PropertiesFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The changes to {@code server.properties} that most hosts of a cluster share, for a new host. A majority is enough,
 * since the folder of a host that has left gets no more edits.
 *
 * @param values the new value of each changed key, with {@link #OWN_HOST} for the host; empty for a removed key
 */
record SharedEdits(SortedMap<String, Optional<String>> values) {
    static final String FILE = "server.properties";

    private static final String OWN_HOST = "\0";
    private static final Set<String> OF_ONE_NODE = Set.of("node.id", "broker.id", "process.roles", "broker.rack");
    private static final Set<String> ADDRESSES = Set.of("listeners", "advertised.listeners");

    /** @param warnings gets the keys in which the hosts differ */
    static SharedEdits read(Path folder, Roster roster, Consumer<String> warnings) throws IOException {
        List<Map<String, Optional<String>>> ofHosts = new ArrayList<>();
        for (String host : roster.hosts()) {
            Path file = folder.resolve(host).resolve(FILE);
            if (Files.exists(file)) {
                ofHosts.add(edits(host, new Templates(roster).server(host), PropertiesFile.read(file)));
            }
        }
        Set<String> keys = new TreeSet<>();
        ofHosts.forEach(edits -> keys.addAll(edits.keySet()));
        SortedMap<String, Optional<String>> shared = new TreeMap<>();
        for (String key : keys) {
            List<Optional<String>> all = ofHosts.stream()
                    .filter(edits -> edits.containsKey(key))
                    .map(edits -> edits.get(key))
                    .toList();
            // The addresses of a single host do not show which of them another host would have.
            int needed = Math.max(ofHosts.size() / 2 + 1, ADDRESSES.contains(key) ? 2 : 1);
            all.stream()
                    .filter(value -> Collections.frequency(all, value) >= needed)
                    .findFirst()
                    .ifPresent(value -> shared.put(key, value));
        }
        keys.removeAll(shared.keySet());
        if (!keys.isEmpty()) {
            warnings.accept("the hosts share no value for " + String.join(", ", keys)
                    + "; check these keys in each new " + FILE);
        }
        return new SharedEdits(shared);
    }

    private static Map<String, Optional<String>> edits(String host, String template, GivenKeys present)
            throws IOException {
        Properties written = new Properties();
        written.load(new StringReader(template));
        Set<String> keys = new TreeSet<>(written.stringPropertyNames());
        keys.addAll(present.places().keySet());
        keys.removeAll(OF_ONE_NODE);
        Map<String, Optional<String>> edits = new HashMap<>();
        for (String key : keys) {
            Optional<String> value = Optional.ofNullable(present.values().get(key));
            if (!value.equals(Optional.ofNullable(written.getProperty(key)))) {
                edits.put(key, value.map(text -> forAnyBroker(key, text, host)));
            }
        }
        return edits;
    }

    /** Takes the host's name and its controller listener out of an address. */
    private static String forAnyBroker(String key, String value, String host) {
        if (!ADDRESSES.contains(key) && !key.endsWith(".listener")) {
            return value;
        }
        return value.replaceAll("(?i)CONTROLLER://[^,]*,|,\\s*CONTROLLER://[^,]*$", "")
                .replaceAll("(^|//)\\[?" + Pattern.quote(host) + "]?:", "$1" + OWN_HOST + ":");
    }

    /** Returns the settings of a new host: its template with these edits. */
    String applyTo(String template, String host) {
        if (values.isEmpty()) {
            return template;
        }
        StringBuilder text = new StringBuilder();
        template.lines()
                .filter(line -> !values.containsKey(line.split("=", 2)[0]))
                .forEach(line -> text.append(line).append('\n'));
        text.append("\n# As on the other hosts.\n");
        String address = host.contains(":") ? "[" + host + "]" : host;
        values.forEach((key, value) -> text.append(
                        value.map(given -> key + "=" + escaped(given.replace(OWN_HOST, address)))
                                .orElse("# " + key + " is not set."))
                .append('\n'));
        return text.toString();
    }

    private static String escaped(String value) {
        return value.chars()
                .mapToObj(letter -> letter == '\\'
                        ? "\\\\"
                        : letter < ' ' || letter > '~'
                                ? String.format(Locale.ROOT, "\\u%04x", letter)
                                : Character.toString(letter))
                .collect(Collectors.joining());
    }
}
