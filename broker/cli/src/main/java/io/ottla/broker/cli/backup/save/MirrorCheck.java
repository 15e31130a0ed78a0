package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the saved mirrors that lack records of their source. A point of such a mirror is older than its time says. For
 * example, after a day without a connection to the source, each new point has the records of yesterday.
 *
 * @param sources the name of each mirror's source, by the mirror's topic
 * @param accepted the names of the gaps that the user has accepted
 */
record MirrorCheck(
        BrokerCalls brokers, Backup.MirrorDelays delays, Job job, Map<String, String> sources, Set<String> accepted) {
    /** Returns a gap for each source whose mirrors are behind. A gap that is not accepted makes the point incomplete. */
    List<Gap> run() throws IOException, InterruptedException {
        if (sources.isEmpty()) {
            return List.of();
        }
        // A change of a leader, here or at the source, interrupts the copying for a moment.
        Patience patience = new Patience(job.clock(), job.limits().patienceMs() / 10);
        List<Gap> gaps = job.ask(this::find);
        while (!open(gaps).isEmpty() && !patience.isOver()) {
            patience.pause();
            gaps = job.ask(this::find);
        }
        open(gaps).forEach(gap -> job.problem(gap.sentence()));
        return gaps;
    }

    private List<Gap> open(List<Gap> gaps) {
        return gaps.stream().filter(gap -> !gap.isAmong(accepted)).toList();
    }

    private List<Gap> find() throws IOException {
        Map<Integer, Function<TopicPartition, Optional<String>>> byLeader = new HashMap<>();
        Map<String, Map<String, String>> reasonsBySource = new TreeMap<>();
        for (var topic : Topics.all(brokers).topics()) {
            if (!sources.containsKey(topic.name())) {
                continue;
            }
            for (var partition : topic.partitions()) {
                var name = new TopicPartition(topic.name(), partition.partitionIndex());
                byLeader.computeIfAbsent(partition.leaderId(), leader -> delays.at(brokers, leader))
                        .apply(name)
                        .ifPresent(reason -> reasonsBySource
                                .computeIfAbsent(sources.get(topic.name()), first -> new TreeMap<>())
                                .putIfAbsent(topic.name(), name + ": " + reason));
            }
        }
        List<Gap> gaps = new ArrayList<>();
        reasonsBySource.forEach((source, reasons) -> gaps.add(Gap.Kind.MIRROR_BEHIND.gap(
                source,
                reasons.keySet(),
                "the mirrors " + Names.shown(reasons.keySet()) + " may lack records of the source " + source + " ("
                        + reasons.values().iterator().next() + ")",
                "See 'ottla mirror status'. Until the mirrors catch up or are promoted, no old point is removed.")));
        return gaps;
    }
}
