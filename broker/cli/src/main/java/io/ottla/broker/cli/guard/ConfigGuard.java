package io.ottla.broker.cli.guard;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.provision.RetentionPreview;
import io.ottla.broker.provision.SettingSurvey;
import io.ottla.broker.provision.plan.SettingHarms;
import io.ottla.broker.text.option.KafkaOptions;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guards {@code ottla configs --alter} for topics, for groups, and for the brokers' defaults of topics. */
final class ConfigGuard implements Guard {
    /** A comma outside the brackets of a list, as in {@code cleanup.policy=[compact,delete],retention.ms=1}. */
    private static final Pattern BETWEEN_PAIRS = Pattern.compile(",(?=[^\\]]*(?:\\[|$))");

    @Override
    public void check(KafkaOptions options, Cluster cluster, Outcome outcome) throws IOException {
        Map<String, String> set = added(options);
        Set<String> unset = options.all("delete-config").stream()
                .flatMap(keys -> Stream.of(keys.split(",", -1)))
                .map(String::strip)
                .collect(Collectors.toSet());
        if (Stream.concat(set.keySet().stream(), unset.stream()).noneMatch(SettingHarms::isGuarded)) {
            return;
        }
        for (ConfigResource resource : resources(options)) {
            try (CommandClient client = cluster.connect()) {
                new SettingSurvey(client).harms(resource, set, unset).forEach(outcome::harm);
                new RetentionPreview(client, ClientClock.REAL.nowMs())
                        .of(resource, set, unset)
                        .ifPresent(told -> outcome.note(told.text()));
            }
        }
    }

    private static List<ConfigResource> resources(KafkaOptions options) {
        List<ConfigResource> resources = new ArrayList<>();
        for (var type : List.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP, ConfigResource.Type.BROKER)) {
            String word = type.name().toLowerCase(Locale.ROOT);
            boolean isOfType = options.all("entity-type").contains(word + "s");
            options.all(isOfType ? "entity-name" : word).forEach(name -> resources.add(new ConfigResource(type, name)));
        }
        if (options.has("broker-defaults")
                || (options.has("entity-default") && options.all("entity-type").contains("brokers"))) {
            resources.add(ConfigResource.CLUSTER_DEFAULT);
        }
        return resources;
    }

    private static Map<String, String> added(KafkaOptions options) throws IOException {
        Map<String, String> set = new TreeMap<>();
        for (String name : options.all("add-config-file")) {
            if (!Files.isRegularFile(Path.of(name))) {
                throw new IOException("cannot check the settings of " + name + ", which is no regular file");
            }
            Properties file = new Properties();
            try (InputStream in = Files.newInputStream(Path.of(name))) {
                file.load(in);
            }
            file.stringPropertyNames()
                    .forEach(key -> set.put(key, file.getProperty(key).strip()));
        }
        options.all("add-config").forEach(text -> set.putAll(pairs(List.of(BETWEEN_PAIRS.split(text, -1)))));
        set.replaceAll((key, value) -> value.replaceAll("[\\[\\]]", "").strip());
        return set;
    }

    /** Leaves out a text without "=", which the tool refuses. */
    static Map<String, String> pairs(List<String> texts) {
        Map<String, String> pairs = new TreeMap<>();
        texts.stream()
                .map(text -> text.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> pairs.put(pair[0].strip(), pair[1].strip()));
        return pairs;
    }
}
