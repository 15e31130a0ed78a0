package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Outline;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The user's choice for a restore.
 *
 * @param topics the name in the backup for each name in the cluster; empty for all topics
 * @param untilMs the latest time that the point may have
 * @param accepted the gaps that do not stop the restore
 */
public record Wish(
        Map<String, String> topics,
        Predicate<String> isExcluded,
        Optional<Long> untilMs,
        Set<Option> options,
        Set<String> accepted) {
    public enum Option {
        ACLS,
        QUOTAS,
        ACCEPT_INCOMPLETE,
        DRY_RUN,
        /** The time was given without a zone, and so may be meant as local time. */
        TIME_WITHOUT_ZONE
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    /** Like {@link #topics}, for one point. Named topics are there even if the point lacks them. */
    Map<String, String> namesIn(Outline point) {
        Map<String, String> names = new TreeMap<>(topics);
        if (topics.isEmpty()) {
            point.topicIds().keySet().forEach(name -> names.put(name, name));
        }
        names.values().removeIf(isExcluded);
        return names;
    }

    /** True if the restore uses this topic of the saved cluster. Renamed topics get no offsets of groups. */
    boolean needs(String savedName) {
        if (savedName.equals(Outline.GROUPS)) {
            return topics.isEmpty()
                    || topics.entrySet().stream().anyMatch(each -> each.getKey().equals(each.getValue()));
        }
        return !isExcluded.test(savedName) && (topics.isEmpty() || topics.containsValue(savedName));
    }

    boolean mayCreate(String name) {
        return topics.isEmpty() ? !isExcluded.test(name) : topics.containsKey(name);
    }
}
