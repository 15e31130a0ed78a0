package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the deletion of topics skip the bin: turn the bin off, wait until each running broker shows that, and delete. A broker
 * that is down finds the setting in the metadata when it returns.
 */
public record Bypass(BrokerCalls brokers) {

    /** Returns the topics for which the bin has to be turned off. None in a cluster without a bin. */
    public List<String> neededFor(List<String> names) throws IOException {
        return Bins.outline(brokers).isAbsent() ? List.of() : withBin(brokers, names);
    }

    /** Returns the reply for each topic. */
    public Map<ConfigResource, Reply<Void>> turnOffFor(List<String> names, boolean validateOnly) throws IOException {
        return change(names, Configs.Edit.SET.of(OttlaConfigKeys.BIN_ENABLE, "false"), validateOnly);
    }

    /** Needs {@code DescribeConfigs} on the topics. */
    public static boolean isOffAt(BrokerCalls broker, List<String> names) throws IOException {
        return withBin(broker, names).isEmpty();
    }

    /** Waits until the running brokers with a bin have no file with records of these deleted topics. */
    public void erase(Collection<String> names, Collection<Uuid> topicIds, Patience patience)
            throws IOException, InterruptedException {
        patience.insist(() -> Bins.outline(brokers).erase(names, topicIds));
    }

    /** Undoes {@link #turnOffFor} for topics whose deletion has failed. */
    public void turnOnFor(List<String> names) throws IOException {
        change(names, Configs.Edit.DELETE.of(OttlaConfigKeys.BIN_ENABLE, null), false);
    }

    private static List<String> withBin(BrokerCalls broker, List<String> names) throws IOException {
        var topics = names.stream().map(ConfigResource::topic).toList();
        return Configs.describe(broker, topics, List.of(OttlaConfigKeys.BIN_ENABLE)).stream()
                .map(Reply::value)
                .filter(found -> !Exemptions.hasBinOff(found.values()))
                .map(found -> found.resource().name())
                .toList();
    }

    private Map<ConfigResource, Reply<Void>> change(List<String> names, AlterableConfig edit, boolean validateOnly)
            throws IOException {
        Map<ConfigResource, List<AlterableConfig>> edits = new LinkedHashMap<>();
        names.forEach(name -> edits.put(ConfigResource.topic(name), List.of(edit)));
        return edits.isEmpty() ? Map.of() : Configs.changeAll(brokers, edits, validateOnly);
    }
}
