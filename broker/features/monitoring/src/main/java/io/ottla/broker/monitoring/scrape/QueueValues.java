package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.data.share.QueueFigures.Counts;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Ranking;
import io.ottla.broker.metrics.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns the work of share groups into a limited number of time series, by group and topic. The queues with the most
 * deliveries and those with the most dead letters have series of their own. For use by one thread at a time.
 *
 * <p>Counters must never fall, although partitions leave this broker. So each series adds up what its partitions have
 * counted since the reading before.
 */
final class QueueValues {
    private static final Name OTHERS = new Name(TopicValues.OTHERS, TopicValues.OTHERS);

    private final Ranking<Name> ranking;
    private Map<Source, Counts> countsBefore = Map.of();
    private Map<Name, Series> seriesBefore = Map.of();

    private record Source(String group, ShareTarget partition) {}

    private record Name(String group, String topic) implements Comparable<Name> {
        static Name of(QueueFigures figures) {
            return new Name(figures.groupId(), figures.partition().name().topic());
        }

        @Override
        public int compareTo(Name other) {
            return Comparator.comparing(Name::group).thenComparing(Name::topic).compare(this, other);
        }

        MetricName in(String metric) {
            return new MetricName(metric, Map.of("group", group, "topic", topic));
        }
    }

    private static final class Series {
        private long inFlight;
        private long awaitingRetry;
        private long awaitingLetter;
        private Counts counts;

        /** @param before null for a new series */
        Series(Series before) {
            counts = before == null ? Counts.NONE : before.counts;
        }

        void add(QueueFigures figures, Counts growth) {
            inFlight += figures.open().map(QueueFigures.Open::inFlight).orElse(0L);
            awaitingRetry +=
                    figures.open().map(QueueFigures.Open::awaitingRetry).orElse(0L);
            awaitingLetter +=
                    figures.open().map(QueueFigures.Open::awaitingLetter).orElse(0L);
            counts = counts.plus(growth);
        }

        List<Sample> samples(Name name) {
            return List.of(
                    new Sample.Level(name.in("share_in_flight_records"), inFlight),
                    new Sample.Level(name.in("share_awaiting_retry_records"), awaitingRetry),
                    new Sample.Level(name.in("share_awaiting_letter_records"), awaitingLetter),
                    new Sample.Count(name.in("share_accepted_records_total"), counts.accepted()),
                    new Sample.Count(name.in("share_retries_total"), counts.retried()),
                    new Sample.Count(name.in("share_rejected_records_total"), counts.rejected()),
                    new Sample.Count(name.in("share_dead_letters_total"), counts.deadLetters()),
                    new Sample.Count(name.in("share_dropped_letters_total"), counts.droppedLetters()));
        }
    }

    /** @param queuesMax how many queues are chosen by deliveries, and how many by dead letters */
    QueueValues(int queuesMax) {
        this.ranking = new Ranking<>(queuesMax);
    }

    List<Sample> samples(List<QueueFigures> partitions) {
        Map<Name, Counts> queues =
                partitions.stream().collect(Collectors.toMap(Name::of, QueueFigures::counts, Counts::plus));
        Set<Name> shown = ranking.choose(queues, List.of(QueueValues::deliveries, QueueValues::letters));
        Map<Source, Counts> counts = new HashMap<>();
        Map<Name, Series> series = new TreeMap<>();
        for (QueueFigures figures : partitions) {
            Source source = new Source(figures.groupId(), figures.partition());
            counts.put(source, figures.counts());
            Name name = shown.contains(Name.of(figures)) ? Name.of(figures) : OTHERS;
            series.computeIfAbsent(name, unused -> new Series(seriesBefore.get(name)))
                    .add(figures, growth(countsBefore.getOrDefault(source, Counts.NONE), figures.counts()));
        }
        countsBefore = counts;
        seriesBefore = series;
        List<Sample> samples = new ArrayList<>();
        series.forEach((name, values) -> samples.addAll(values.samples(name)));
        return samples;
    }

    private static long deliveries(Counts counts) {
        return counts.accepted() + counts.retried() + counts.rejected();
    }

    private static long letters(Counts counts) {
        return counts.deadLetters() + counts.droppedLetters();
    }

    private static Counts growth(Counts before, Counts now) {
        return new Counts(
                growth(before.accepted(), now.accepted()),
                growth(before.retried(), now.retried()),
                growth(before.rejected(), now.rejected()),
                growth(before.deadLetters(), now.deadLetters()),
                growth(before.droppedLetters(), now.droppedLetters()));
    }

    /** A count that has fallen has begun at 0 again. */
    private static long growth(long before, long now) {
        return now < before ? now : now - before;
    }
}
