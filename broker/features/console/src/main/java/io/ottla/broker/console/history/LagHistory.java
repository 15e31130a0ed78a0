package io.ottla.broker.console.history;

import io.ottla.broker.status.activity.Activity;
import io.ottla.controller.image.TopicImage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The history of the groups. A group has a series for each topic, since a user may see only some of these topics. The
 * group's lag is their sum, so a group is kept with all its topics or not at all.
 */
final class LagHistory {
    private final Shelf<String, Lags> groups;
    private boolean lacksRoom;

    private record Lags(Map<String, Series> byTopic, long activeTick) implements Shelf.Item {
        @Override
        public int places() {
            return byTopic.size();
        }
    }

    LagHistory(int lagsMax) {
        groups = new Shelf<>(lagsMax);
    }

    void add(long tick, Sample sample) {
        lacksRoom = !sample.hasAllGroups();
        for (String name : List.copyOf(groups.items().keySet())) {
            renew(name, sample.groups().get(name), tick);
        }
        sample.groups().values().stream()
                .sorted(Comparator.comparing(group -> !group.hasMembers()))
                .forEach(group -> admitNewTopics(group, sample, tick));
    }

    /** @param reported null if no coordinator has reported the group */
    private void renew(String name, Activity.Group reported, long tick) {
        Lags kept = groups.items().get(name);
        groups.remove(name);
        kept.byTopic()
                .forEach((topic, series) -> series.put(tick, reported == null ? Series.UNKNOWN : lag(reported, topic)));
        kept.byTopic().values().removeIf(series -> series.isOutdated(tick));
        if (!kept.byTopic().isEmpty()) {
            groups.put(name, reported != null && reported.hasMembers() ? new Lags(kept.byTopic(), tick) : kept);
        }
    }

    private static double lag(Activity.Group group, String topic) {
        Long lag = group.lags().get(topic);
        if (lag == null) {
            return Series.ABSENT;
        }
        return lag == Activity.UNKNOWN_LAG ? Series.UNKNOWN : lag.doubleValue();
    }

    private void admitNewTopics(Activity.Group group, Sample sample, long tick) {
        Lags kept = groups.items().get(group.name());
        if (kept == null) {
            kept = new Lags(HashMap.newHashMap(1), group.hasMembers() ? tick : Long.MIN_VALUE);
        }
        Map<String, Series> byTopic = kept.byTopic();
        List<String> added = group.lags().keySet().stream()
                .filter(topic -> !byTopic.containsKey(topic))
                .toList();
        if (added.isEmpty()) {
            return;
        }
        groups.remove(group.name());
        if (!groups.makeRoom(byTopic.size() + added.size(), group.hasMembers(), tick)) {
            lacksRoom = true;
            return;
        }
        for (String topic : added) {
            Series series = new Series(tick);
            series.put(tick, lag(group, topic));
            // All groups share the name that the metadata has.
            TopicImage known = sample.image().topic(topic);
            byTopic.put(known == null ? topic : known.name(), series);
        }
        groups.put(group.name(), kept);
    }

    /** The series of a group, by the topic's name. Empty if the group has no history. */
    Map<String, Series> of(String group) {
        Lags kept = groups.items().get(group);
        return kept == null ? Map.of() : kept.byTopic();
    }

    /** True if some groups of the last sample have no history. */
    boolean lacksRoom() {
        return lacksRoom;
    }
}
