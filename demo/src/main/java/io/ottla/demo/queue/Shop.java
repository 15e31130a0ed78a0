package io.ottla.demo.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The topics, groups and clients of the demo on a broker.
 *
 * @param prefix is part of each name, so that several demos can share a broker
 */
public record Shop(String bootstrap, String prefix) {
    private static final Map<String, String> BACK_OFF = Map.of("ottla.share.retry.backoff.ms", "200");

    /** By default, a broker writes dead letters only to topics whose names start with "dlq.". */
    public String deadLetters() {
        return "dlq." + prefix + Stage.PAYMENT.input;
    }

    public String output(Stage stage) {
        return prefix + stage.output;
    }

    /** The topics and groups that already have the shop's names. */
    public Set<String> existing() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            Set<String> existing = new TreeSet<>(admin.listTopics().names().get());
            existing.retainAll(topics());
            admin.listGroups().all().get().stream()
                    .map(GroupListing::groupId)
                    .filter(groups()::contains)
                    .forEach(existing::add);
            return existing;
        }
    }

    private List<String> topics() {
        return Stream.concat(
                        Stream.of(Stage.values()).map(stage -> prefix + stage.input),
                        Stream.of(output(Stage.SHIPPING), deadLetters()))
                .toList();
    }

    /** True if the cluster has share groups with dead letters. */
    public boolean canOpen() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            var level = admin.describeFeatures()
                    .featureMetadata()
                    .get()
                    .finalizedFeatures()
                    .get("share.version");
            return level != null && level.maxVersionLevel() >= 2;
        }
    }

    /** Creates the topics, and configures the groups. Returns false if the broker has no back-off. */
    public boolean open() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            configure(admin, groupSettings(), AlterConfigOp.OpType.SET);
            admin.createTopics(topics().stream().map(this::newTopic).toList())
                    .all()
                    .get();
            return configureBackOff(admin, AlterConfigOp.OpType.SET);
        }
    }

    private NewTopic newTopic(String name) {
        return new NewTopic(name, Optional.of(1), Optional.empty())
                .configs(name.equals(deadLetters()) ? Map.of("errors.deadletterqueue.group.enable", "true") : Map.of());
    }

    private Map<String, String> groupSettings() {
        return Map.of(
                "share.auto.offset.reset",
                "earliest",
                "share.delivery.count.limit",
                Integer.toString(Orders.ATTEMPTS),
                "errors.deadletterqueue.topic.name",
                deadLetters(),
                "errors.deadletterqueue.copy.record.enable",
                "true");
    }

    private boolean configureBackOff(Admin admin, AlterConfigOp.OpType operation)
            throws ExecutionException, InterruptedException {
        try {
            configure(admin, BACK_OFF, operation);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidConfigurationException) {
                return false;
            }
            throw e;
        }
    }

    private void configure(Admin admin, Map<String, String> settings, AlterConfigOp.OpType operation)
            throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = new ArrayList<>();
        settings.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), operation)));
        Map<ConfigResource, Collection<AlterConfigOp>> byGroup = new HashMap<>();
        groups().forEach(group -> byGroup.put(new ConfigResource(ConfigResource.Type.GROUP, group), changes));
        admin.incrementalAlterConfigs(byGroup).all().get();
    }

    private List<String> groups() {
        return Stream.of(Stage.values()).map(stage -> prefix + stage.group).toList();
    }

    /** True while a group has a member. A killed one counts until its session times out. */
    public boolean hasWorkers() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.describeShareGroups(groups()).all().get().values().stream()
                    .anyMatch(group -> !group.members().isEmpty());
        }
    }

    /** Deletes the groups, which must be empty, their settings, and the topics. */
    public void delete() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteShareGroups(groups()).all().get();
            configure(admin, groupSettings(), AlterConfigOp.OpType.DELETE);
            configureBackOff(admin, AlterConfigOp.OpType.DELETE);
            admin.deleteTopics(topics()).all().get();
        }
    }

    public void placeOrders() throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer()) {
            for (String order : Orders.ALL) {
                producer.send(new ProducerRecord<>(prefix + Stage.PAYMENT.input, order))
                        .get();
            }
        }
    }

    /** A subscribed consumer that takes one order at a time. */
    ShareConsumer<String, String> consumer(Stage stage) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                prefix + stage.group,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                "record_limit",
                "max.poll.records",
                1);
        ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(prefix + stage.input));
        return consumer;
    }

    Producer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "linger.ms", 0), new StringSerializer(), new StringSerializer());
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }
}
