package io.ottla.broker.tier.wiring;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Ranking;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.TierSnapshot.Backlog;
import io.ottla.broker.tier.TierSnapshot.Led;
import io.ottla.broker.tier.read.ReadCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The metrics of tiered storage. A partition counts at its leader. For use by one thread. */
final class TierValues {
    private final Ranking<String> ranking;

    /** @param topicsMax how many of the largest topics have series of their own */
    TierValues(int topicsMax) {
        ranking = new Ranking<>(topicsMax);
    }

    List<Sample> samples(TierSnapshot tier, ReadCounts reads) {
        List<Led> led = tier.partitions();
        List<Backlog> backlogs = led.stream().map(Led::backlog).toList();
        List<Sample> samples = new ArrayList<>(List.of(
                level("tier_store_usable", tier.trouble().isEmpty() ? 1 : 0),
                count("tier_uploaded_segments_total", tier.uploadedSegments()),
                count("tier_uploaded_bytes_total", tier.uploadedBytes()),
                count("tier_deleted_segments_total", tier.deletedSegments()),
                count("tier_failures_total", tier.failures()),
                count("tier_downloaded_bytes_total", reads.downloadedBytes()),
                count("tier_read_failures_total", reads.failures()),
                level("tier_cache_bytes", reads.cacheBytes()),
                level(
                        "tier_waiting_segments",
                        backlogs.stream().mapToLong(Backlog::segments).sum()),
                level(
                        "tier_waiting_bytes",
                        backlogs.stream().mapToLong(Backlog::bytes).sum()),
                level(
                        "tier_oldest_waiting_ms",
                        backlogs.stream().mapToLong(Backlog::oldestAgeMs).max().orElse(0)),
                level(
                        "tier_partitions_with_gap",
                        led.stream().filter(Led::hasGap).count())));
        sizes(led)
                .forEach((topic, bytes) ->
                        samples.add(new Sample.Level(MetricName.of("tier_remote_bytes", "topic", topic), bytes)));
        return samples;
    }

    private Map<String, Long> sizes(List<Led> led) {
        Map<String, Long> all = new TreeMap<>();
        led.forEach(partition -> all.merge(partition.name().topic(), partition.remoteBytes(), Long::sum));
        Set<String> largest = ranking.choose(all, List.of(Long::doubleValue));
        Map<String, Long> shown = new TreeMap<>();
        all.forEach((topic, bytes) -> shown.merge(largest.contains(topic) ? topic : Ranking.OTHERS, bytes, Long::sum));
        return shown;
    }

    private static Sample level(String name, long value) {
        return new Sample.Level(MetricName.of(name), value);
    }

    private static Sample count(String name, long sum) {
        return new Sample.Count(MetricName.of(name), sum);
    }
}
