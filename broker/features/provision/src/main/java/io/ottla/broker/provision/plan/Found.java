package io.ottla.broker.provision.plan;

import io.ottla.controller.access.Acl;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Teams;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * The state of a cluster, as far as it was asked for.
 *
 * @param topicDefaults the values of {@link #GUARDED_KEYS} for a topic without its own, as far as they are known
 * @param scramUsers the mechanisms for which each user has a password
 */
public record Found(
        Map<String, Topic> topics,
        Map<String, String> topicDefaults,
        Map<String, Group> groups,
        List<Acl> acls,
        Map<Entity, Map<String, Double>> quotas,
        Map<String, Set<ScramMechanism>> scramUsers,
        Teams teams) {
    /** The keys of topics whose change may do harm, and whose defaults differ between clusters. */
    public static final List<String> GUARDED_KEYS = Safeguard.OF_TOPICS.keySet().stream()
            .filter(key -> BrokerConfigs.brokerKeyOfTopic(key).isPresent())
            .sorted()
            .toList();

    public Found(
            Map<String, Topic> topics,
            Map<String, String> topicDefaults,
            Map<String, Group> groups,
            List<Acl> acls,
            Map<Entity, Map<String, Double>> quotas,
            Map<String, Set<ScramMechanism>> scramUsers) {
        this(topics, topicDefaults, groups, acls, quotas, scramUsers, Teams.NONE);
    }

    /** @param inherited the values that hold without an own one */
    public record Group(Map<String, String> own, Map<String, String> inherited) {}

    /**
     * @param replicas the numbers of replicas that its partitions have, once the running moves have ended
     * @param own the settings of the topic itself
     * @param inherited the values of the {@link #GUARDED_KEYS}, and of the fsync for acks=all, that hold without an own
     *     one. A key of {@code own} may be missing, and then has the value in {@code topicDefaults}
     */
    public record Topic(
            int partitions, SortedSet<Integer> replicas, Map<String, String> own, Map<String, String> inherited) {
        /** The settings that a declaration can hold. */
        public Map<String, String> config() {
            return TopicKeyTable.setByUsers(own);
        }

        boolean isUnpromotedMirror() {
            return TopicMirror.of(own).filter(mirror -> !mirror.isPromoted()).isPresent();
        }

        Optional<String> effective(String key) {
            return Optional.ofNullable(own.getOrDefault(key, inherited.get(key)));
        }
    }
}
