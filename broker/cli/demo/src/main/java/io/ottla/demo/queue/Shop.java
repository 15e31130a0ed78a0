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

    private static final Map<String, String> ORDER = Map.of("ottla.share.order", "key");
    private static final String TRACKING = "tracking";

    /** By default, a broker writes dead letters only to topics whose names start with "dlq.". */
    public String deadLetters() {
        return "dlq." + prefix + Stage.PAYMENT.input;
    }

    /** The topic of {@link Tracking}. */
    String steps() {
        return prefix + "order-steps";
    }

    public String output(Stage stage) {
        return prefix + stage.output;
    }

    /** The topics and groups that already have the shop's names. */
    public Set<String> existing() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            Set<String> existing = new TreeSet<>(admin.listTopics().names().get());
            existing.retainAll(topics());
            existing.addAll(usedGroups(admin));
            return existing;
        }
    }

    private List<String> topics() {
        return Stream.concat(
                        Stream.of(Stage.values()).map(stage -> prefix + stage.input),
                        Stream.of(output(Stage.SHIPPING), deadLetters(), steps()))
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
            configure(admin, groups(), groupSettings(), AlterConfigOp.OpType.SET);
            admin.createTopics(topics().stream().map(this::newTopic).toList())
                    .all()
                    .get();
            return configureIfKnown(admin, groups(), BACK_OFF, AlterConfigOp.OpType.SET);
        }
    }

    /** Lets the group of {@link Tracking} keep each key's order. Returns false if the broker cannot. */
    public boolean keepOrder() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return configureIfKnown(admin, List.of(prefix + TRACKING), ORDER, AlterConfigOp.OpType.SET);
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

    private boolean configureIfKnown(
            Admin admin, List<String> groups, Map<String, String> settings, AlterConfigOp.OpType operation)
            throws ExecutionException, InterruptedException {
        try {
            configure(admin, groups, settings, operation);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InvalidConfigurationException) {
                return false;
            }
            throw e;
        }
    }

    private void configure(
            Admin admin, List<String> groups, Map<String, String> settings, AlterConfigOp.OpType operation)
            throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = new ArrayList<>();
        settings.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), operation)));
        Map<ConfigResource, Collection<AlterConfigOp>> byGroup = new HashMap<>();
        groups.forEach(group -> byGroup.put(new ConfigResource(ConfigResource.Type.GROUP, group), changes));
        admin.incrementalAlterConfigs(byGroup).all().get();
    }

    private List<String> groups() {
        return Stream.concat(Stream.of(Stage.values()).map(stage -> stage.group), Stream.of(TRACKING))
                .map(name -> prefix + name)
                .toList();
    }

    /** A group exists only from its first member on. */
    private List<String> usedGroups(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .filter(groups()::contains)
                .toList();
    }

    /** True while a group has a member. A killed one counts until its session times out. */
    public boolean hasWorkers() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.describeShareGroups(usedGroups(admin)).all().get().values().stream()
                    .anyMatch(group -> !group.members().isEmpty());
        }
    }

    /** Deletes the groups, which must be empty, their settings, and the topics. */
    public void delete() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteShareGroups(usedGroups(admin)).all().get();
            configure(admin, groups(), groupSettings(), AlterConfigOp.OpType.DELETE);
            configureIfKnown(admin, groups(), BACK_OFF, AlterConfigOp.OpType.DELETE);
            configureIfKnown(admin, List.of(prefix + TRACKING), ORDER, AlterConfigOp.OpType.DELETE);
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

    ShareConsumer<String, String> consumer(Stage stage) {
        return consumer(prefix + stage.group, prefix + stage.input);
    }

    ShareConsumer<String, String> tracker() {
        return consumer(prefix + TRACKING, steps());
    }

    /** A subscribed consumer that takes one record at a time. */
    private ShareConsumer<String, String> consumer(String group, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                group,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                "record_limit",
                "max.poll.records",
                1);
        ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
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
