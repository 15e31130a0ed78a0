package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.transfer.stock.Stock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the running brokers say about their mirrors, at one moment.
 *
 * @param byBroker the sources of each broker that has answered
 */
record Survey(MetadataResponse metadata, Map<Integer, List<SourceReport>> byBroker) {
    Stream<SourceReport> of(String source) {
        return byBroker.values().stream()
                .flatMap(List::stream)
                .filter(report -> report.name().equals(source));
    }

    /** The reports of the partitions' leaders. A broker that has just lost a partition may still list it. */
    Map<TopicPartition, PartitionReport> partitions() {
        var known = Topics.partitions(metadata);
        Map<TopicPartition, PartitionReport> reports = new TreeMap<>();
        byBroker.forEach((broker, sources) -> sources.stream()
                .flatMap(source -> source.partitions().stream())
                .filter(one -> known.containsKey(one.partition())
                        && known.get(one.partition()).leaderId() == broker)
                .forEach(one -> reports.put(one.partition(), one)));
        return reports;
    }

    /** The partitions of the topics, with or without a report. */
    List<TopicPartition> partitionsOf(Set<String> topics) {
        return Topics.partitions(metadata).keySet().stream()
                .filter(name -> topics.contains(name.topic()))
                .sorted()
                .toList();
    }

    /** The report with the latest round. */
    Optional<KeeperReport> keeper(String source) {
        return of(source)
                .flatMap(report -> report.keeper().stream())
                .min(Comparator.comparingLong(
                        report -> report.roundAgeMs() < 0 ? Long.MAX_VALUE : report.roundAgeMs()));
    }

    /** Empty unless the survey has asked for it, and a broker takes stock for this user. */
    Optional<Stock> stock(String source) {
        return keeper(source).flatMap(KeeperReport::stock);
    }

    static String whyUnreported(String source) {
        return "it has no leader, or its leader lacks " + MirrorChoice.key(source, "bootstrap.servers");
    }
}
