package io.ottla.broker.console.setting;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A thing that has settings: a topic, a group, a broker, or all brokers.
 *
 * @param title its name in messages
 */
public record Configured(ConfigResource resource, String title) {
    public static Configured topic(String name) {
        return new Configured(ConfigResource.topic(name), "topic " + name);
    }

    public static Configured group(String name) {
        return new Configured(new ConfigResource(ConfigResource.Type.GROUP, name), "group " + name);
    }

    /** @param id a number, or {@code all} */
    public static Configured broker(String id) throws Refusal {
        if (id.equals("all")) {
            return new Configured(ConfigResource.CLUSTER_DEFAULT, "all brokers");
        }
        if (!id.matches("0|[1-9][0-9]{0,9}") || Long.parseLong(id) > Integer.MAX_VALUE) {
            throw Refusal.notFound("there is no broker " + id + ": name its id, or all");
        }
        return new Configured(ConfigResource.broker(Integer.parseInt(id)), "broker " + id);
    }

    /** The {@link Setting#source} of the values that are set for this very thing. */
    public byte source() {
        return Configs.ownSource(resource).id();
    }

    /** The settings that differ from the default, and for a topic also those of its retention. */
    public JsonObject changed(ClusterClient client) throws IOException, Refusal {
        Map<String, Setting> all = listed(client);
        var changed = all.values().stream().filter(setting -> !setting.isDefault());
        JsonObject page = new JsonObject().put("settings", changed.toList(), Setting::toJson);
        if (resource.type() != ConfigResource.Type.TOPIC) {
            return page;
        }
        JsonObject retention = new JsonObject();
        for (String key : List.of("cleanup.policy", "retention.ms", "retention.bytes")) {
            retention.put(key, all.get(key).value());
        }
        return page.put("retention", retention);
    }

    /** The settings that the console can change. */
    public JsonObject changeable(ClusterClient client) throws IOException, Refusal {
        var changeable = settings(client).values().stream().filter(Setting::isChangeable);
        return new JsonObject()
                .put(
                        "settings",
                        changeable.toList(),
                        setting -> setting.toJson().put("own", setting.source() == source()));
    }

    /** All settings, by name. */
    public Map<String, Setting> settings(ClusterClient client) throws IOException, Refusal {
        Map<String, Setting> settings = listed(client);
        List<ConfigKey> unset = OttlaConfigKeys.setByUsers(resource.type()).stream()
                .filter(key -> !settings.containsKey(key.name()))
                .toList();
        if (!unset.isEmpty()) {
            // A broker tells its default for one of Ottla's keys only to a client that names the key.
            settings.putAll(
                    described(client, unset.stream().map(ConfigKey::name).toList()));
            unset.forEach(key -> settings.putIfAbsent(key.name(), Setting.defaultOf(key)));
        }
        return settings;
    }

    /** The settings that a broker lists. Ottla's own keys are among them only where they are set. */
    private Map<String, Setting> listed(ClusterClient client) throws IOException, Refusal {
        Map<String, Setting> settings = new TreeMap<>();
        if (resource.equals(ConfigResource.CLUSTER_DEFAULT)) {
            // The answer about all brokers has only the keys that are set.
            broker(String.valueOf(client.home().brokerId()))
                    .settings(client)
                    .forEach((key, setting) -> settings.put(key, setting.unset()));
        } else if (resource.type() == ConfigResource.Type.BROKER) {
            Topics.none(client);
        }
        settings.putAll(described(client, null));
        return settings;
    }

    /** @param keys null for all */
    private Map<String, Setting> described(ClusterClient client, List<String> keys) throws IOException, Refusal {
        var answer = Configs.withSynonyms(client, List.of(resource), keys).getFirst();
        if (!answer.isOk()) {
            throw Refusal.of(404, title, Reply.of(answer.error().code(), null));
        }
        Map<String, Setting> settings = new TreeMap<>();
        answer.value().entries().forEach(config -> settings.put(config.name(), Setting.of(config)));
        return settings;
    }
}
