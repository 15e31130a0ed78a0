package io.ottla.broker.peer.client;

import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.team.Team;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.ListConfigResourcesRequest;
import io.ottla.wire.message.ListConfigResourcesResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads and changes settings. Each broker is asked for its own, and any broker for all others. */
public final class Configs {
    private static final int RESOURCES_OF_REQUEST_MAX = 500;

    private Configs() {}

    /** An operation of IncrementalAlterConfigs. */
    public enum Edit {
        SET(0),
        DELETE(1),
        APPEND(2),
        SUBTRACT(3);

        private final byte code;

        Edit(int code) {
            this.code = (byte) code;
        }

        public AlterableConfig of(String key, String value) {
            return new AlterableConfig().name(key).configOperation(code).value(value);
        }
    }

    /** The settings of one resource. */
    public record Described(ConfigResource resource, List<DescribeConfigsResourceResult> entries) {
        /** Leaves out the keys without a value, and so all secrets. */
        public Map<String, String> values(Predicate<DescribeConfigsResourceResult> isWanted) {
            Map<String, String> values = new TreeMap<>();
            entries.stream()
                    .filter(each -> each.value() != null && isWanted.test(each))
                    .forEach(each -> values.put(each.name(), each.value()));
            return values;
        }

        public Map<String, String> values() {
            return values(each -> true);
        }

        /** Returns the values that would hold without the resource's own, as far as the synonyms tell them. */
        public Map<String, String> inherited() {
            Map<String, String> values = values(entry -> !isOwn(entry));
            entries.stream()
                    .filter(this::isOwn)
                    .forEach(entry -> entry.synonyms().stream()
                            .filter(synonym -> synonym.source() != entry.configSource())
                            .findFirst()
                            .map(synonym -> synonym.value())
                            .ifPresent(value -> values.put(entry.name(), value)));
            return values;
        }

        /** Tells if a value is set for this very resource. */
        public boolean isOwn(DescribeConfigsResourceResult entry) {
            return entry.configSource() == ownSource(resource).id();
        }
    }

    /** The source of the values that are set for a topic, a group or a broker itself, or for all brokers. */
    public static ConfigSource ownSource(ConfigResource resource) {
        return switch (resource.type()) {
            case TOPIC -> ConfigSource.TOPIC;
            case GROUP -> ConfigSource.GROUP;
            case BROKER ->
                resource.name().isEmpty() ? ConfigSource.DYNAMIC_DEFAULT_BROKER : ConfigSource.DYNAMIC_BROKER;
            case BROKER_LOGGER -> ConfigSource.DYNAMIC_BROKER_LOGGER;
            case CLIENT_METRICS -> ConfigSource.CLIENT_METRICS;
            case UNKNOWN -> ConfigSource.DEFAULT;
        };
    }

    /**
     * @param resources a single broker, or any number of other resources
     * @param keys null for all
     */
    public static List<Reply<Described>> describe(
            BrokerCalls brokers, List<ConfigResource> resources, List<String> keys) throws IOException {
        return describe(brokers, resources, keys, false);
    }

    /** Like {@link #describe}, but each key comes with the values that it overrides. */
    public static List<Reply<Described>> withSynonyms(
            BrokerCalls brokers, List<ConfigResource> resources, List<String> keys) throws IOException {
        return describe(brokers, resources, keys, true);
    }

    private static List<Reply<Described>> describe(
            BrokerCalls brokers, List<ConfigResource> resources, List<String> keys, boolean withSynonyms)
            throws IOException {
        List<Reply<Described>> all = new ArrayList<>();
        for (List<ConfigResource> some : Parts.ofAtMost(RESOURCES_OF_REQUEST_MAX, resources)) {
            all.addAll(describe(brokers, new DescribeConfigsRequest().includeSynonyms(withSynonyms), some, keys));
        }
        return all;
    }

    /** Describes all keys, each with the values that it overrides. */
    public static Reply<Described> withSynonyms(BrokerCalls brokers, ConfigResource resource) throws IOException {
        return withSynonyms(brokers, List.of(resource), null).getFirst();
    }

    private static List<Reply<Described>> describe(
            BrokerCalls brokers, DescribeConfigsRequest request, List<ConfigResource> resources, List<String> keys)
            throws IOException {
        var asked = resources.stream()
                .map(each -> new DescribeConfigsResource()
                        .resourceType(each.type().id())
                        .resourceName(each.name())
                        .configurationKeys(keys));
        var answer = brokers.ask(
                brokerFor(resources.getFirst()), request.resources(asked.toList()), DescribeConfigsResponse.class);
        List<Reply<Described>> all = new ArrayList<>();
        for (var each : answer.results()) {
            var resource = new ConfigResource(ConfigResource.Type.of(each.resourceType()), each.resourceName());
            all.add(Reply.of(new Described(resource, each.configs()), each.errorCode(), each.errorMessage()));
        }
        return all;
    }

    /** The edits that set these values. */
    public static List<AlterableConfig> setting(Map<String, String> values) {
        return values.keySet().stream()
                .map(key -> Edit.SET.of(key, values.get(key)))
                .toList();
    }

    /** Makes all edits at once, or only checks them. */
    public static Reply<Void> change(
            BrokerCalls brokers, ConfigResource resource, List<AlterableConfig> edits, boolean validateOnly)
            throws IOException {
        return changeAll(brokers, Map.of(resource, edits), validateOnly)
                .values()
                .iterator()
                .next();
    }

    /**
     * Like {@link #change}, in few requests. Each resource succeeds or fails by itself.
     *
     * @param edits of a single broker, or of any number of other resources
     */
    public static Map<ConfigResource, Reply<Void>> changeAll(
            BrokerCalls brokers, Map<ConfigResource, List<AlterableConfig>> edits, boolean validateOnly)
            throws IOException {
        Map<ConfigResource, Reply<Void>> replies = new LinkedHashMap<>();
        var portions = Parts.ofWeight(
                Parts.RECORDS_OF_REQUEST_MAX,
                edits.keySet(),
                each -> edits.get(each).size());
        for (List<ConfigResource> some : portions) {
            var changed = some.stream()
                    .map(each -> new AlterConfigsResource()
                            .resourceType(each.type().id())
                            .resourceName(each.name())
                            .configs(edits.get(each)));
            var request = new IncrementalAlterConfigsRequest()
                    .validateOnly(validateOnly)
                    .resources(changed.toList());
            var answer = brokers.askOnce(brokerFor(some.getFirst()), request, IncrementalAlterConfigsResponse.class);
            for (var each : answer.responses()) {
                var resource = new ConfigResource(ConfigResource.Type.of(each.resourceType()), each.resourceName());
                replies.put(resource, Reply.of(each.errorCode(), each.errorMessage()));
            }
        }
        return replies;
    }

    /** Stores teams, or only checks them. All succeed or none. */
    public static Reply<Void> setTeams(BrokerCalls brokers, List<Team> teams, boolean validateOnly) throws IOException {
        var edits = teams.stream()
                .map(team -> Edit.SET.of(team.key(), team.value()))
                .toList();
        return change(brokers, ConfigResource.CLUSTER_DEFAULT, edits, validateOnly);
    }

    /** The ids of the groups that have settings. Kafka answers this since 4.1. */
    public static Reply<List<String>> configuredGroups(BrokerCalls brokers) throws IOException {
        var request = new ListConfigResourcesRequest().resourceTypes(List.of(ConfigResource.Type.GROUP.id()));
        var answer = brokers.ask(BrokerCalls.ANY, request, ListConfigResourcesResponse.class);
        var ids = answer.configResources().stream().map(ListConfigResourcesResponse.ConfigResource::resourceName);
        return Reply.of(ids.toList(), answer.errorCode(), null);
    }

    private static int brokerFor(ConfigResource resource) {
        return ownSource(resource) == ConfigSource.DYNAMIC_BROKER ? Integer.parseInt(resource.name()) : BrokerCalls.ANY;
    }
}
