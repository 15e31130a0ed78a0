package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Ranking;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.controller.team.Teams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Turns the lags of consumer groups into a limited number of time series. A lag is the number and age of a topic's
 * records that a group has not read. The largest and the oldest lags have series of their own. All other lags are
 * combined. For use by one thread at a time.
 */
final class GroupValues {
    private static final String OTHERS = TopicValues.OTHERS;

    private final Ranking<String> ranking;
    private final Supplier<Teams> teams;

    /** @param lagsMax how many of the largest lags, and how many of the oldest, have series of their own */
    GroupValues(int lagsMax, Supplier<Teams> teams) {
        this.teams = teams;
        this.ranking = new Ranking<>(lagsMax);
    }

    List<Sample> samples(List<GroupLags.Lag> lags) {
        Map<String, GroupLags.Lag> byName = new TreeMap<>();
        // Names of topics have no slash, so two lags never get the same key.
        lags.forEach(lag -> byName.put(lag.topic() + "/" + lag.group(), lag));
        Set<String> shown = ranking.choose(
                byName, List.of(GroupLags.Lag::records, lag -> lag.ageMs().orElse(0)));
        List<Sample> samples = new ArrayList<>();
        Teams owners = teams.get();
        long otherRecords = 0;
        long otherAgeMs = 0;
        for (Map.Entry<String, GroupLags.Lag> entry : byName.entrySet()) {
            GroupLags.Lag lag = entry.getValue();
            if (shown.contains(entry.getKey())) {
                add(samples, lag, owners.ownerOfGroup(lag.group()).or(() -> owners.ownerOf(lag.topic())));
            } else {
                otherRecords += lag.records();
                otherAgeMs = Math.max(otherAgeMs, lag.ageMs().orElse(0));
            }
        }
        if (shown.size() < byName.size()) {
            boolean isAgeKnown = otherAgeMs > 0 || otherRecords == 0;
            OptionalLong ageMs = isAgeKnown ? OptionalLong.of(otherAgeMs) : OptionalLong.empty();
            add(samples, new GroupLags.Lag(OTHERS, OTHERS, otherRecords, ageMs), Optional.empty());
        }
        return samples;
    }

    static List<Sample> ofBackup(BackupMark mark, long nowMs) {
        Sample age = new Sample.Level(new MetricName("backup_age_ms", Map.of()), mark.ageMs(nowMs));
        Sample limit = new Sample.Level(new MetricName("backup_max_age_ms", Map.of()), mark.maxAgeMs());
        return mark.hasLimit() ? List.of(age, limit) : List.of(age);
    }

    private static void add(List<Sample> samples, GroupLags.Lag lag, Optional<String> owner) {
        Map<String, String> labels = owner.map(
                        name -> Map.of("group", lag.group(), "topic", lag.topic(), "owner", name))
                .orElseGet(() -> Map.of("group", lag.group(), "topic", lag.topic()));
        samples.add(new Sample.Level(new MetricName("group_lag_records", labels), lag.records()));
        lag.ageMs().ifPresent(age -> samples.add(new Sample.Level(new MetricName("group_lag_ms", labels), age)));
    }
}
