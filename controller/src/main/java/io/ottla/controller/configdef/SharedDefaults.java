package io.ottla.controller.configdef;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares one broker's defaults for topics with those of the other registered brokers. A default removes records only
 * as far as most brokers have it, so a mistake in the settings of one broker deletes nothing. Immutable.
 *
 * @param replaced the values that this broker uses in place of its own defaults, by topic key
 * @param differences the defaults of this broker that no majority shares
 */
public record SharedDefaults(Map<String, String> replaced, List<Difference> differences) {
    public static final SharedDefaults SAME = new SharedDefaults(Map.of(), List.of());

    private static final String POLICY = "cleanup.policy";

    /** The topic keys for which a higher value keeps more records. A negative one keeps all. */
    private static final List<String> LIMITS =
            List.of("retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms");

    /**
     * @param brokerKey the first of the keys that set this default, such as {@code log.retention.ms}
     * @param isDynamic true if the value was set for this broker alone, by a request
     * @param other the most common value of the other brokers
     * @param holders the brokers that have that value
     */
    public record Difference(
            String topicKey, String brokerKey, String own, boolean isDynamic, String other, List<Integer> holders) {
        /** Begins with the key. */
        public String text() {
            String ids = holders.stream().map(String::valueOf).collect(Collectors.joining(", "));
            return "%s is '%s' here, and '%s' on broker%s %s"
                    .formatted(brokerKey, own, other, holders.size() == 1 ? "" : "s", ids);
        }
    }

    /** @param own the configuration of broker {@code brokerId}, with the dynamic values of the image */
    public static SharedDefaults of(int brokerId, BrokerConfigs own, ClusterImage image) {
        SortedMap<Integer, Map<String, Object>> all = new TreeMap<>();
        for (BrokerRegistration broker : image.nodes().allBrokers()) {
            if (broker.id() != brokerId) {
                DefaultsFeature.in(broker)
                        .ifPresent(file ->
                                all.put(broker.id(), file.at(image, broker.id()).topicDefaults()));
            }
        }
        Set<Integer> retired = retired(image);
        // One other broker always counts, or a mistake in the own settings would have the majority.
        if (!retired.containsAll(all.keySet())) {
            all.keySet().removeAll(retired);
        }
        if (all.values().stream().allMatch(defaults -> defaults.equals(own.topicDefaults()))) {
            return SAME;
        }
        all.put(brokerId, own.topicDefaults());
        Comparison comparison = new Comparison(own, all);
        return new SharedDefaults(comparison.replaced(), comparison.differences());
    }

    /** The brokers that are down and have no replicas. Their defaults must not keep the others from deleting. */
    public static Set<Integer> retired(ClusterImage image) {
        Set<Integer> ids = new TreeSet<>();
        for (BrokerRegistration broker : image.nodes().allBrokers()) {
            if (broker.fenced() && image.footprint().ofReplicasOn(broker.id()) == 0) {
                ids.add(broker.id());
            }
        }
        return ids;
    }

    /** Returns the settings of a topic, together with the replaced defaults that it does not override. */
    public Map<String, String> under(Map<String, String> ofTopic) {
        if (replaced.isEmpty()) {
            return ofTopic;
        }
        Map<String, String> both = new HashMap<>(replaced);
        both.putAll(ofTopic);
        return both;
    }

    /** Returns the defaults of most brokers, by topic key. Without a majority, those that this broker uses. */
    public Map<String, String> ofMost(BrokerConfigs own, ClusterImage image) {
        int brokers = image.nodes().allBrokers().size() - retired(image).size();
        Map<String, String> shared = own.topicValues(replaced).texts();
        differences.stream()
                .filter(each -> each.holders().size() > brokers / 2)
                .forEach(each -> shared.put(each.topicKey(), each.other()));
        return shared;
    }

    /** @param all the defaults of each broker, including the own ones */
    private record Comparison(BrokerConfigs own, SortedMap<Integer, Map<String, Object>> all) {
        Map<String, String> replaced() {
            Map<String, String> replaced = new TreeMap<>();
            for (String key : LIMITS) {
                long shared = sharedLimit(key);
                if (keptBy(shared) > keptBy((Long) ownValue(key))) {
                    replaced.put(key, Long.toString(shared));
                }
            }
            List<?> policies = (List<?>) ownValue(POLICY);
            List<?> shared = policies.stream().filter(this::isPolicyOfMost).toList();
            if (!shared.equals(policies)) {
                replaced.put(POLICY, ConfigType.format(shared));
            }
            return Map.copyOf(replaced);
        }

        /** The lowest limit at which most brokers would remove a record. */
        private long sharedLimit(String key) {
            return all.values().stream()
                    .map(defaults -> (Long) defaults.get(key))
                    .sorted(Comparator.comparingLong(Comparison::keptBy))
                    .toList()
                    .get(all.size() / 2);
        }

        private static long keptBy(long limit) {
            return limit < 0 ? Long.MAX_VALUE : limit;
        }

        private boolean isPolicyOfMost(Object policy) {
            return isMost(all.values().stream()
                    .filter(defaults -> ((List<?>) defaults.get(POLICY)).contains(policy))
                    .count());
        }

        private boolean isMost(long brokers) {
            return brokers > all.size() / 2;
        }

        List<Difference> differences() {
            List<Difference> differences = new ArrayList<>();
            for (String key : new TreeSet<>(own.topicDefaults().keySet())) {
                difference(key).ifPresent(differences::add);
            }
            return List.copyOf(differences);
        }

        private Optional<Difference> difference(String key) {
            Map<String, List<Integer>> holders = new TreeMap<>();
            all.forEach((id, defaults) -> holders.computeIfAbsent(text(defaults.get(key)), any -> new ArrayList<>())
                    .add(id));
            String ownText = text(ownValue(key));
            if (isMost(holders.remove(ownText).size())) {
                return Optional.empty();
            }
            boolean isDynamic = own.sourceOfTopicDefault(key) == ConfigSource.DYNAMIC_BROKER;
            String brokerKey = BrokerConfigs.brokerKeyOfTopic(key).orElseThrow();
            return holders.entrySet().stream()
                    .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                    .map(most -> new Difference(
                            key, brokerKey, ownText, isDynamic, most.getKey(), List.copyOf(most.getValue())));
        }

        /** The order of a list does not count. */
        private static String text(Object value) {
            return value instanceof List<?> list
                    ? ConfigType.format(
                            list.stream().map(Objects::toString).sorted().toList())
                    : String.valueOf(value);
        }

        private Object ownValue(String key) {
            return own.topicDefaults().get(key);
        }
    }
}
