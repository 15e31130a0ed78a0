package io.ottla.compat.cluster;

import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;

/** Compares what two nodes tell clients about their cluster. */
final class ToldToClients {
    private static final Duration EQUAL_WITHIN = Duration.ofMinutes(1);

    /**
     * Fields that may differ between the nodes of one cluster. For example, each node names any live broker as the
     * controller. The epoch of the features is the offset up to which the node has read the metadata log.
     */
    private static final Set<String> OF_THE_NODE =
            Set.of("throttle_time_ms", "controller_id", "api_keys", "supported_features", "finalized_features_epoch");

    private static final Pattern ERROR = Pattern.compile("error_code: -?[1-9]");

    private ToldToClients() {}

    /**
     * Waits until two nodes give equal answers about the cluster, without errors. The answers describe {@code topics}
     * in detail.
     */
    static void awaitEqual(Target one, Target other, List<String> topics) {
        for (Question question : questions(topics)) {
            List<String> told = new ArrayList<>();
            Await.until(EQUAL_WITHIN, () -> "equal answers to " + question.api() + differences(told), () -> {
                told.clear();
                told.add(text("", OneNode.ask(one, question.api(), question.body())));
                told.add(text("", OneNode.ask(other, question.api(), question.body())));
                return told.get(0).equals(told.get(1))
                        && !ERROR.matcher(told.get(0)).find();
            });
        }
    }

    /** The lines that only one of the nodes has answered, and the errors of both. */
    private static String differences(List<String> told) {
        List<String> ones = told.get(0).lines().toList();
        List<String> others = told.get(1).lines().toList();
        return Stream.concat(
                        ones.stream()
                                .filter(line -> !others.contains(line)
                                        || ERROR.matcher(line).find())
                                .map(line -> "\n< " + line),
                        others.stream().filter(line -> !ones.contains(line)).map(line -> "\n> " + line))
                .collect(Collectors.joining());
    }

    private record Question(ApiKeys api, ApiMessage body) {}

    private static List<Question> questions(List<String> topics) {
        List<DescribeConfigsResource> resources = Stream.concat(
                        topics.stream().map(topic -> resource(ConfigResource.Type.TOPIC, topic)),
                        Stream.of(
                                resource(ConfigResource.Type.BROKER, ""),
                                resource(ConfigResource.Type.GROUP, "configured"),
                                resource(ConfigResource.Type.CLIENT_METRICS, "subscription")))
                .toList();
        return List.of(
                new Question(
                        ApiKeys.API_VERSIONS,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName("ottla")
                                .setClientSoftwareVersion("1")),
                new Question(ApiKeys.METADATA, new MetadataRequestData().setTopics(null)),
                new Question(ApiKeys.DESCRIBE_CLUSTER, new DescribeClusterRequestData().setIncludeFencedBrokers(true)),
                new Question(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        new DescribeTopicPartitionsRequestData()
                                .setTopics(topics.stream()
                                        .map(topic -> new TopicRequest().setName(topic))
                                        .toList())),
                new Question(
                        ApiKeys.DESCRIBE_CONFIGS,
                        new DescribeConfigsRequestData().setResources(resources).setIncludeSynonyms(true)),
                new Question(ApiKeys.LIST_CONFIG_RESOURCES, new ListConfigResourcesRequestData()),
                new Question(ApiKeys.DESCRIBE_CLIENT_QUOTAS, new DescribeClientQuotasRequestData()),
                new Question(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, new DescribeUserScramCredentialsRequestData()));
    }

    private static DescribeConfigsResource resource(ConfigResource.Type type, String name) {
        return new DescribeConfigsResource().setResourceType(type.id()).setResourceName(name);
    }

    /** The value with a line for each field. Entries of arrays are sorted, since their order has no meaning here. */
    private static String text(String indent, Object value) {
        if (value instanceof Struct struct) {
            StringBuilder fields = new StringBuilder();
            for (BoundField field : struct.schema().fields()) {
                if (field.def.type instanceof TaggedFields types) {
                    ((Map<?, ?>) struct.get(field))
                            .forEach((tag, tagged) ->
                                    fields.append(field(indent, types.fields().get(tag), tagged)));
                } else {
                    fields.append(field(indent, field.def, struct.get(field)));
                }
            }
            return fields.toString();
        }
        if (value instanceof Object[] array) {
            return Stream.of(array)
                    .map(entry -> "\n" + indent + "-" + text(indent + "  ", entry))
                    .sorted()
                    .collect(Collectors.joining());
        }
        return String.valueOf(value);
    }

    private static String field(String indent, Field field, Object value) {
        return OF_THE_NODE.contains(field.name) ? "" : "\n" + indent + field.name + ": " + text(indent + "  ", value);
    }
}
