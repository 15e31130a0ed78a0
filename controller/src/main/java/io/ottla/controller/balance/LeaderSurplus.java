package io.ottla.controller.balance;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The leaders that each broker has above the mean count, or below it, for the sake of even traffic. The cluster stores
 * them in a dynamic key, so that a plan which knows no traffic leaves these counts alone.
 *
 * <p>For example, three brokers that lead 2, 5 and 5 partitions have the value {@code 1:-2,2:1,3:1}.
 *
 * @param byBroker has no zeros
 */
public record LeaderSurplus(SortedMap<Integer, Integer> byBroker) {
    public static final String KEY = "ottla.balance.leader.surplus";

    private static final Pattern ENTRY = Pattern.compile("(\\d{1,10}):(-?\\d{1,9})");

    /** The surplus that the layout's brokers have now. */
    public static LeaderSurplus storedIn(Layout layout) {
        SortedMap<Integer, Integer> byBroker = new TreeMap<>();
        layout.brokers().stream()
                .filter(broker -> broker.leaderSurplus() != 0)
                .forEach(broker -> byBroker.put(broker.id(), broker.leaderSurplus()));
        return new LeaderSurplus(byBroker);
    }

    /** The surplus that keeps the layout's preferred leaders. It is empty if their counts are as even as they can be. */
    public static LeaderSurplus toKeep(Layout layout) {
        SortedMap<Integer, Integer> byBroker = new TreeMap<>();
        if (Planner.evenLeaderCounts(layout.withoutTraffic().with(new LeaderSurplus(byBroker)))
                .isEmpty()) {
            return new LeaderSurplus(byBroker);
        }
        layout.partitions().forEach(each -> byBroker.merge(each.replicas().getFirst(), 1, Integer::sum));
        List<Layout.Broker> open =
                layout.brokers().stream().filter(Layout.Broker::isOpen).toList();
        int mean = layout.partitions().size() / open.size();
        for (Layout.Broker broker : layout.brokers()) {
            int surplus = byBroker.getOrDefault(broker.id(), 0) - mean;
            // A cordoned broker shall get its share once it is open again.
            byBroker.put(broker.id(), broker.isOpen() ? surplus : Math.max(0, surplus));
        }
        byBroker.values().removeIf(surplus -> surplus == 0);
        return new LeaderSurplus(byBroker);
    }

    /** Returns a broker's surplus by the cluster's dynamic settings. Anybody may have set the key, so a malformed entry is 0. */
    public static int of(int brokerId, Map<String, String> clusterConfigs) {
        for (String entry : clusterConfigs.getOrDefault(KEY, "").split(",", -1)) {
            Matcher parts = ENTRY.matcher(entry);
            if (parts.matches() && Long.parseLong(parts.group(1)) == brokerId) {
                return Integer.parseInt(parts.group(2));
            }
        }
        return 0;
    }

    public boolean isEmpty() {
        return byBroker.isEmpty();
    }

    /** The value of {@link #KEY}. */
    public String toValue() {
        return byBroker.entrySet().stream()
                .map(entry -> entry.getKey() + ":" + entry.getValue())
                .collect(Collectors.joining(","));
    }
}
