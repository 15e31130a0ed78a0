package io.ottla.broker.data.partition;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.SharedDefaults;
import io.ottla.controller.decide.StateTopics;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The cluster's metadata image, and the topic settings that are computed from it. Immutable.
 *
 * @param nodeId this broker
 * @param incarnationId a random id for this start of the broker
 * @param fileConfigs this broker's configuration file, without the dynamic configurations in the image
 * @param defaults this broker's defaults for topics, compared with those of the other brokers
 * @param isMinInSyncAuto {@link AutoMinInSync#isOn} for the image
 * @param ofTopics the settings of topics with configurations of their own
 * @param byDefault the settings of all other topics
 * @param producers the settings for the state of producers
 */
public record ClusterView(
        int nodeId,
        Uuid incarnationId,
        BrokerConfigs fileConfigs,
        ClusterImage image,
        SharedDefaults defaults,
        boolean isMinInSyncAuto,
        PMap<String, TopicSettings> ofTopics,
        TopicSettings byDefault,
        ProducerSettings producers) {

    private static final String TIERED = "remote.storage.enable";

    /** The view before the first change of the image. */
    public static ClusterView empty(
            int nodeId, Uuid incarnationId, BrokerConfigs fileConfigs, ProducerSettings producers, ClusterImage image) {
        return new ClusterView(
                nodeId,
                incarnationId,
                fileConfigs,
                image,
                SharedDefaults.SAME,
                AutoMinInSync.isOn(image),
                ofInternalTopics(image, fileConfigs, SharedDefaults.SAME),
                TopicSettings.of(fileConfigs.topicValues(Map.of())),
                with(producers, fileConfigs));
    }

    private static ProducerSettings with(ProducerSettings producers, BrokerConfigs configs) {
        return producers.withExpiration((Integer) configs.get("producer.id.expiration.ms"));
    }

    /** The view that follows this one after a change of the image. */
    public ClusterView follow(ClusterImage changed, ImageDelta delta) {
        BrokerConfigs configs = configs(changed);
        boolean mayChange = mayChangeDefaults(changed, delta);
        SharedDefaults shared = mayChange ? SharedDefaults.of(nodeId, configs, changed) : defaults;
        if (brokerChanges(delta)
                || !shared.equals(defaults)
                || (mayChange && AutoMinInSync.isOn(changed) != isMinInSyncAuto)) {
            return recomputed(changed, configs, shared);
        }
        PMap<String, TopicSettings> settings = ofTopics;
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                settings = with(settings, resource.name(), changed, configs, defaults);
            }
        }
        return new ClusterView(
                nodeId, incarnationId, fileConfigs, changed, defaults, isMinInSyncAuto, settings, byDefault, producers);
    }

    /** True if a broker has registered or was removed, or if the configuration of any broker has changed. */
    private boolean mayChangeDefaults(ClusterImage changed, ImageDelta delta) {
        if (!SharedDefaults.retired(image).equals(SharedDefaults.retired(changed))) {
            return true;
        }
        for (int id : delta.brokers()) {
            BrokerRegistration before = image.nodes().broker(id);
            BrokerRegistration after = changed.nodes().broker(id);
            if (before == null || after == null || before.epoch() != after.epoch()) {
                return true;
            }
        }
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.BROKER) {
                return true;
            }
        }
        return false;
    }

    /**
     * True if a change concerns the configuration of this broker, or that of all brokers. Topics take their defaults
     * from both.
     */
    public boolean brokerChanges(ImageDelta delta) {
        return delta.configuresBroker(nodeId);
    }

    private ClusterView recomputed(ClusterImage changed, BrokerConfigs configs, SharedDefaults shared) {
        PMap<String, TopicSettings> settings = ofInternalTopics(changed, configs, shared);
        for (ConfigResource resource : changed.configs().byResource().keySet()) {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                settings = with(settings, resource.name(), changed, configs, shared);
            }
        }
        return new ClusterView(
                nodeId,
                incarnationId,
                fileConfigs,
                changed,
                shared,
                AutoMinInSync.isOn(changed),
                settings,
                TopicSettings.of(configs.topicValues(shared.replaced())),
                with(producers, configs));
    }

    /**
     * {@code replica.alter.log.dirs.io.max.bytes.per.second}: the limit for all moves between data folders
     * together.
     */
    public double moveBytesPerSecond() {
        String given = configs(image).given().get("replica.alter.log.dirs.io.max.bytes.per.second");
        return given == null ? Long.MAX_VALUE : Double.parseDouble(given);
    }

    /** {@code follower.replication.throttled.rate}: the limit for all throttled replicas together. */
    public double copyBytesPerSecond() {
        String given = configs(image).given().get("follower.replication.throttled.rate");
        return given == null ? Long.MAX_VALUE : Double.parseDouble(given);
    }

    /** {@code leader.replication.throttled.rate}, which can only be set while the broker runs. */
    public double feedBytesPerSecond() {
        String key = "leader.replication.throttled.rate";
        String given = image.configs()
                .ofBroker(nodeId)
                .getOrDefault(key, image.configs().ofCluster().get(key));
        return given == null ? Long.MAX_VALUE : Double.parseDouble(given);
    }

    /** True if {@code cordoned.log.dirs} bars a data folder from getting new replicas. */
    public boolean cordons(LogDir dir) {
        List<?> cordoned = (List<?>) brokerConfigs().get("cordoned.log.dirs");
        return cordoned.contains("*")
                || cordoned.stream()
                        .anyMatch(text -> parsePath((String) text)
                                .filter(path ->
                                        path.toAbsolutePath().normalize().equals(dir.path()))
                                .isPresent());
    }

    /** The path of a data folder as a client or a configuration gives it; empty when the text is not a valid path. */
    public static Optional<Path> parsePath(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException notAPath) {
            return Optional.empty();
        }
    }

    /** This broker's configuration, with the dynamic values of the current image. */
    public BrokerConfigs brokerConfigs() {
        return configs(image);
    }

    private BrokerConfigs configs(ClusterImage changed) {
        return fileConfigs
                .withDynamicOfAll(changed.configs().ofCluster())
                .withDynamicOfThis(changed.configs().ofBroker(nodeId));
    }

    /** These topics have their own settings even if the image has none for them. */
    private static PMap<String, TopicSettings> ofInternalTopics(
            ClusterImage image, BrokerConfigs configs, SharedDefaults shared) {
        PMap<String, TopicSettings> settings = HashTreePMap.empty();
        for (String topic : TopicNames.INTERNAL) {
            settings = with(settings, topic, image, configs, shared);
        }
        return settings;
    }

    private static PMap<String, TopicSettings> with(
            PMap<String, TopicSettings> settings,
            String topic,
            ClusterImage image,
            BrokerConfigs configs,
            SharedDefaults shared) {
        Map<String, String> overrides = image.configs().ofTopic(topic);
        if (InternalTopics.contains(topic)) {
            overrides = StateTopics.inForce(topic, overrides);
        }
        if (overrides.containsKey(TIERED) && !InternalTopics.mayBeTiered(topic)) {
            overrides = HashTreePMap.from(overrides).minus(TIERED);
        }
        return overrides.isEmpty()
                ? settings.minus(topic)
                : settings.plus(topic, TopicSettings.of(configs.topicValues(shared.under(overrides))));
    }

    /**
     * True if the image shows that this broker has registered since its start. Before that, the in-sync replicas in the
     * image may be outdated, so this broker leads no partition with several replicas.
     */
    public boolean isRegistered() {
        BrokerRegistration known = image.nodes().broker(nodeId);
        return known != null && known.incarnationId().equals(incarnationId);
    }

    /** True if the controller has begun the controlled shutdown of this broker, since the broker's start. */
    public boolean isStopping() {
        return isRegistered() && image.nodes().broker(nodeId).inControlledShutdown();
    }

    /** The partitions of which this broker has a replica, sorted by topic and number. No other partition is read. */
    public List<Hosted> hosted() {
        List<Hosted> hosted = new ArrayList<>();
        image.topics().forEach(image.topics().index().on(nodeId).all(), (topic, id, partition) -> {
            if (hosts(partition)) {
                hosted.add(new Hosted(topic, id, partition));
            }
        });
        return hosted;
    }

    /** A partition with a replica on this broker. */
    public record Hosted(TopicImage topic, int id, PartitionRegistration partition) {
        public TopicPartition name() {
            return new TopicPartition(topic.name(), id);
        }
    }

    /** Tells if this broker has a replica of {@code partition}, which is null if it does not exist. */
    public boolean hosts(PartitionRegistration partition) {
        return partition != null && partition.replicas().contains(nodeId);
    }

    /**
     * False for a tiered topic if this broker has no tiered storage. Its replicas then stay offline, since the older
     * records may be in the bucket only.
     */
    public boolean canServe(TopicSettings settings) {
        return !settings.isTiered() || (Boolean) fileConfigs.get("remote.log.storage.system.enable");
    }

    /** The settings of one partition. Its {@code min.insync.replicas} may follow its replicas. */
    public TopicSettings settingsOf(String topic, PartitionRegistration partition) {
        TopicSettings settings = settingsOf(topic);
        return isMinInSyncAuto && AutoMinInSync.raises(image.configs().ofTopic(topic), partition)
                ? settings.withMinInSyncReplicas(AutoMinInSync.RAISED)
                : settings;
    }

    /** The settings that all partitions of a topic share. For {@code min.insync.replicas}, name the partition. */
    public TopicSettings settingsOf(String topic) {
        return ofTopics.getOrDefault(topic, byDefault);
    }

    /** The topic's name, or null when there is no such topic. */
    public String nameOf(Uuid topicId) {
        TopicImage topic = image.topics().topic(topicId);
        return topic == null ? null : topic.name();
    }

    public boolean has(String topic, int partition) {
        return image.topics().partition(topic, partition) != null;
    }

    PartitionKnowledge.ReplicaLocation replicaLocation(TopicPartition name) {
        PartitionRegistration partition = image.topics().partition(name.topic(), name.partition());
        if (partition == null) {
            return PartitionKnowledge.ReplicaLocation.NOWHERE;
        }
        return partition.replicas().contains(nodeId)
                ? PartitionKnowledge.ReplicaLocation.HERE
                : PartitionKnowledge.ReplicaLocation.ELSEWHERE;
    }
}
