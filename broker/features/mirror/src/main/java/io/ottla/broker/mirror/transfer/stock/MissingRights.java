package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeProducersRequest;
import io.ottla.wire.message.DescribeProducersResponse;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tries the user's rights by requests that change nothing. Any broker checks the right first, so the topics and groups
 * need not exist. Each method returns the names for which the right is missing.
 */
record MissingRights(BrokerCalls brokers) {
    private static final int NO_PARTITION = Integer.MAX_VALUE;
    private static final int TOPICS_OF_REQUEST_MAX = 1_000;

    Set<String> toDescribeTopics(Collection<String> names) throws IOException {
        Set<String> refused = new TreeSet<>();
        for (List<String> some : Parts.ofAtMost(TOPICS_OF_REQUEST_MAX, List.copyOf(names))) {
            Topics.named(brokers, some).topics().stream()
                    .filter(topic -> isForbidden(topic.errorCode()))
                    .forEach(topic -> refused.add(topic.name()));
        }
        return refused;
    }

    Set<String> toReadTopics(Collection<String> names) throws IOException {
        Set<String> refused = new TreeSet<>();
        for (List<String> some : Parts.ofAtMost(TOPICS_OF_REQUEST_MAX, List.copyOf(names))) {
            var asked = some.stream()
                    .map(name -> new DescribeProducersRequest.TopicRequest()
                            .name(name)
                            .partitionIndexes(List.of(NO_PARTITION)));
            var request = new DescribeProducersRequest().topics(asked.toList());
            brokers.ask(BrokerCalls.ANY, request, DescribeProducersResponse.class).topics().stream()
                    .filter(topic -> topic.partitions().stream().anyMatch(each -> isForbidden(each.errorCode())))
                    .forEach(topic -> refused.add(topic.name()));
        }
        return refused;
    }

    Set<String> toReadGroups(Collection<String> ids) throws IOException {
        // Each group takes a request.
        if (ids.size() > 1 && Acls.all(brokers).error() == ErrorCode.SECURITY_DISABLED) {
            return Set.of();
        }

        Set<String> refused = new TreeSet<>();
        for (String id : ids) {
            if (!GroupOffsets.mayCommit(brokers, id)) {
                refused.add(id);
            }
        }
        return Collections.unmodifiableSet(refused);
    }

    Set<String> toAlterConfigs(ConfigResource.Type type, Collection<String> names) throws IOException {
        Map<ConfigResource, List<IncrementalAlterConfigsRequest.AlterableConfig>> noEdits = new LinkedHashMap<>();
        names.forEach(name -> noEdits.put(new ConfigResource(type, name), List.of()));
        return Configs.changeAll(brokers, noEdits, true).entrySet().stream()
                .filter(each -> each.getValue().isForbidden())
                .map(each -> each.getKey().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isForbidden(short errorCode) {
        return Reply.of(errorCode, null).isForbidden();
    }
}
