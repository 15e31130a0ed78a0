package io.ottla.broker.observe.console.setting;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A thing that has settings: a topic, a group, a broker, or all brokers.
 *
 * @param type the protocol's number for the type of resource
 * @param source the {@link Setting#source} of the values that are set for this very thing
 * @param title its name in messages
 */
public record Configured(byte type, String name, byte source, String title) {
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte GROUP = 32;

    public static Configured topic(String name) {
        return new Configured(TOPIC, name, Setting.OF_TOPIC, "topic " + name);
    }

    public static Configured group(String name) {
        return new Configured(GROUP, name, Setting.OF_GROUP, "group " + name);
    }

    /** @param id a number, or {@code all} */
    public static Configured broker(String id) throws Refusal {
        if (id.equals("all")) {
            return new Configured(BROKER, "", Setting.OF_ALL_BROKERS, "all brokers");
        }
        if (!id.matches("0|[1-9][0-9]{0,9}") || Long.parseLong(id) > Integer.MAX_VALUE) {
            throw Refusal.notFound("there is no broker " + id + ": name its id, or all");
        }
        return new Configured(BROKER, id, Setting.OF_BROKER, "broker " + id);
    }

    /** Finds the broker to ask. Each broker answers for its own settings. */
    public int answeringBroker(ClusterClient client) throws IOException {
        if (source != Setting.OF_BROKER) {
            return client.home().brokerId();
        }
        client.learnBrokers();
        return Integer.parseInt(name);
    }

    /** The settings that differ from the default. */
    public JsonObject changed(ClusterClient client) throws IOException, Refusal {
        var changed = settings(client).values().stream().filter(setting -> !setting.isDefault());
        return new JsonObject().put("settings", changed.toList(), Setting::toJson);
    }

    /** The settings that the console can change. */
    public JsonObject changeable(ClusterClient client) throws IOException, Refusal {
        var changeable = settings(client).values().stream().filter(Setting::isChangeable);
        return new JsonObject()
                .put(
                        "settings",
                        changeable.toList(),
                        setting -> setting.toJson().put("own", setting.source() == source));
    }

    /** All settings, by name. */
    public Map<String, Setting> settings(ClusterClient client) throws IOException, Refusal {
        Map<String, Setting> settings = new TreeMap<>();
        if (source == Setting.OF_ALL_BROKERS) {
            // The answer about all brokers has only the keys that are set.
            broker(String.valueOf(client.home().brokerId()))
                    .settings(client)
                    .forEach((key, setting) -> settings.put(key, setting.unset()));
        }
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .includeSynonyms(true)
                .resources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .resourceType(type)
                        .resourceName(name)
                        .configurationKeys(null)));
        var answer = client.ask(
                        answeringBroker(client), ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse::read)
                .results()
                .getFirst();
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            throw Refusal.of(404, title, answer.errorCode());
        }
        answer.configs().forEach(config -> settings.put(config.name(), Setting.of(config)));
        return settings;
    }
}
