package io.ottla.broker.cli.move;

import io.ottla.storage.log.SpaceReserve;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tells if a running cluster can spare a node. The move stops one, so each other node has to be there and up to date.
 *
 * @param fenced the brokers that are registered but fenced. Kafka 3.9 does not name them
 * @param silent the brokers in the metadata that could not be reached, each with the reason
 * @param folders the data folders of each broker that has answered
 */
public record ClusterHealth(
        MetadataResponse metadata,
        List<Integer> fenced,
        SortedMap<Integer, String> silent,
        SortedMap<Integer, List<DescribeLogDirsResult>> folders,
        List<Finding> ofQuorum) {

    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(ofQuorum);
        for (int id : missingBrokers()) {
            findings.add(Finding.obstacle(
                    "broker " + id,
                    "it is down or fenced",
                    "Start it. If it is gone for good, move its replicas away, and run kafka-cluster unregister."));
        }
        silent.forEach((id, reason) -> findings.add(
                Finding.obstacle("broker " + id, reason, "Start it, or run the check where it can be reached.")));
        folders.forEach((id, all) -> all.forEach(folder -> check("broker " + id, folder, findings)));
        metadata.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> check(
                                "partition " + topic.name() + "-" + partition.partitionIndex(), partition, findings)));
        return findings;
    }

    private SortedSet<Integer> missingBrokers() {
        SortedSet<Integer> missing = new TreeSet<>(fenced);
        metadata.topics().forEach(topic -> topic.partitions().forEach(each -> missing.addAll(each.replicaNodes())));
        metadata.brokers().forEach(broker -> missing.remove(broker.nodeId()));
        return missing;
    }

    private static void check(String subject, DescribeLogDirsResult folder, List<Finding> findings) {
        if (folder.errorCode() != ErrorCode.NONE.code()) {
            findings.add(Finding.obstacle(
                    subject,
                    "its data folder " + folder.logDir() + " is offline",
                    "Repair or replace the disk, and restart the broker."));
        } else if (folder.totalBytes() > 0
                && folder.usableBytes() < SpaceReserve.DEFAULT.bytesOf(folder.totalBytes())) {
            findings.add(Finding.obstacle(
                    subject,
                    "its data folder " + folder.logDir() + " has less room than Ottla keeps in reserve",
                    "Free some space, or Ottla takes no records there."));
        }
    }

    private static void check(String subject, MetadataResponsePartition partition, List<Finding> findings) {
        if (partition.leaderId() < 0) {
            findings.add(Finding.obstacle(
                    subject, "it has no leader", "Bring back a broker or data folder with one of its replicas."));
        } else if (!partition.isrNodes().containsAll(partition.replicaNodes())) {
            findings.add(Finding.obstacle(
                    subject,
                    "it is under-replicated",
                    "Wait until all its replicas are in sync, and until a reassignment has ended."));
        }
    }
}
