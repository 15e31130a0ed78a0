package io.ottla.controller.image;

import java.util.Collection;
import java.util.Map;

/**
 * The default of {@code min.insync.replicas} that follows the replicas: 2 for a partition with three or more, and 1 for
 * the others. It holds where no topic, broker or cluster has a value of its own.
 *
 * <p>Leaders and the controller must use the same value, or an eligible leader replica could lack committed records. So
 * the value follows from the metadata alone, and holds only if each registered broker names {@link #FEATURE}. Kafka's
 * brokers and releases up to 1.4.0 do not. A controller that lacks the rule counts with 1, which only makes it more
 * careful in elections.
 */
public final class AutoMinInSync {
    /** The key in a broker's settings. For the whole cluster, {@code false} says that its minimum of 1 is meant. */
    public static final String KEY = "ottla.auto.min.insync.enable";

    /** The feature by which a broker says that it follows this rule. It exists only in registrations. */
    public static final String FEATURE = "ottla.auto.min.insync";

    public static final String KAFKAS_KEY = "min.insync.replicas";
    public static final int RAISED = 2;

    private static final int REPLICAS_MIN = 3;

    private AutoMinInSync() {}

    /** Tells if a broker with these keys in its file names the feature. */
    public static boolean isWanted(Map<String, String> file) {
        return Boolean.parseBoolean(file.getOrDefault(KEY, "").strip()) && !file.containsKey(KAFKAS_KEY);
    }

    /** Tells if the rule holds for topics without a value of their own. Takes time for each broker. */
    public static boolean isOn(ClusterImage image) {
        // With eligible leader replicas, the cluster always has a value. So a 1 there may be Kafka's default.
        Map<String, String> ofCluster = image.configs().ofCluster();
        return ofCluster.getOrDefault(KAFKAS_KEY, "1").strip().equals("1")
                && !ofCluster.getOrDefault(KEY, "").strip().equalsIgnoreCase("false")
                && isKnownToAll(image);
    }

    /** Tells if all registered brokers follow the rule. */
    public static boolean isKnownToAll(ClusterImage image) {
        Collection<BrokerRegistration> brokers = image.nodes().allBrokers();
        for (BrokerRegistration broker : brokers) {
            if (!broker.features().containsKey(FEATURE)
                    || image.configs().ofBroker(broker.id()).containsKey(KAFKAS_KEY)) {
                return false;
            }
        }
        return !brokers.isEmpty();
    }

    /** Tells if the rule, while it is on, raises the minimum of a topic with these settings and replicas. */
    public static boolean raises(Map<String, String> ofTopic, int replicas) {
        return replicas >= REPLICAS_MIN && !ofTopic.containsKey(KAFKAS_KEY);
    }

    /** The same for a partition. Replicas that are being added do not count, so that writes go on while they copy. */
    public static boolean raises(Map<String, String> ofTopic, PartitionRegistration partition) {
        return raises(
                ofTopic,
                partition.replicas().size() - partition.addingReplicas().size());
    }

    /** Tells if the rule is on, and would raise the minimum of all partitions of a topic that has none of its own. */
    public static boolean raisesDefault(ClusterImage image, TopicImage topic) {
        return isOn(image) && topic.partitions().values().stream().allMatch(partition -> raises(Map.of(), partition));
    }
}
