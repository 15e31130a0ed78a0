package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After the same load, Ottla's MBeans have the names, types and counts of Kafka's. */
@Tag("long")
class SameBeansTest {
    /** The attributes that both brokers must have, with equal values. */
    private static final Predicate<String> COUNTED = Pattern.compile(String.join(
                    "|",
                    "BrokerTopicMetrics,name=(Bytes|Messages|Replication|(Total|Failed)(Produce|Fetch)).* (Count|EventType)",
                    "name=(RequestsPerSec|ErrorsPerSec|TotalTimeMs),request=(Produce|Fetch|DeleteRecords).* Count",
                    "ReplicaManager,name=(Under|AtMin|PartitionCount|Leader|Isr|Reassigning).* (Value|Count|EventType)",
                    "KafkaController,name=(Active|Offline|Preferred|Global|Fenced)",
                    "name=UncleanLeaderElectionsPerSec (Count|EventType)",
                    "type=Log,name=(Size|Log.*Offset|NumLogSegments),topic=counted",
                    "type=Partition,",
                    "name=(OfflineLogDirectoryCount|BrokerState|MaxLag,clientId=Replica) ",
                    "name=RequestHandlerAvgIdlePercent (EventType|RateUnit)",
                    "raft-metrics (current-state|current-leader|current-vote|fetch-records-rate|number-of-voters)$",
                    "group-coordinator.* (offset-commit-count|num-partitions)"))
            .asPredicate();

    /** The beans of Ottla's own API, and those whose names depend on the folder, or on the moment at which a client asks. */
    private static final Predicate<String> MAY_BE_OURS_ONLY = Pattern.compile(
                    "LogReports|logDirectory=|ErrorsPerSec,request=(Metadata|ListOffsets|FindCoordinator|OffsetCommit),")
            .asPredicate();

    @TempDir
    Path folder;

    @Test
    void theLauncherTurnsTheBeansOnForRemoteJmx() throws Exception {
        Map<String, RemoteBeans.Reading> ours = afterLoad(TargetKind.OTTLA);

        assertThat(counts(ours))
                .containsEntry("kafka.server:type=KafkaServer,name=BrokerState Value", (byte) 3)
                .containsEntry("kafka.server:type=raft-metrics current-state", "leader")
                .containsEntry("kafka.controller:type=KafkaController,name=GlobalTopicCount Value", 2)
                .containsEntry("kafka.server:type=ReplicaManager,name=LeaderCount Value", 2)
                .containsEntry("kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec Count", 11L)
                .containsEntry(
                        "kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec Count", 6 * CountedLoad.BATCH_BYTES);
    }

    @Test
    @Tag("long")
    void namesTypesAndCountsAreKafkas() throws Exception {
        Map<String, RemoteBeans.Reading> ours = afterLoad(TargetKind.OTTLA);
        Map<String, RemoteBeans.Reading> kafkas = afterLoad(TargetKind.REFERENCE);

        List<String> differences = new ArrayList<>();
        ours.forEach((key, our) -> {
            RemoteBeans.Reading their = kafkas.get(key);
            if (their == null ? !MAY_BE_OURS_ONLY.test(key) : !their.types().equals(our.types())) {
                differences.add(key + " is " + our + " instead of " + their);
            }
        });
        counts(kafkas).keySet().stream()
                .filter(key -> !kafkas.get(key).equals(ours.get(key)))
                .forEach(key -> differences.add(key + " is " + ours.get(key) + " instead of " + kafkas.get(key)));
        assertThat(differences).isEmpty();
        assertThat(counts(kafkas)).hasSizeGreaterThan(80);
    }

    private static Map<String, Object> counts(Map<String, RemoteBeans.Reading> all) {
        return all.keySet().stream()
                .filter(COUNTED)
                .collect(Collectors.toMap(key -> key, key -> all.get(key).value()));
    }

    private Map<String, RemoteBeans.Reading> afterLoad(TargetKind kind) throws Exception {
        RemoteBeans beans = new RemoteBeans();
        try (Target broker = kind.create(beans.openedBy(TargetSettings.in(folder.resolve(kind.name()))))) {
            broker.start();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
                CountedLoad.create(admin, List.of(1));
                CountedLoad.write(broker, 10);
                CountedLoad.writeRefused(broker);
                admin.alterConsumerGroupOffsets("g", Map.of(CountedLoad.PARTITION, new OffsetAndMetadata(1)))
                        .all()
                        .get();
                admin.deleteRecords(Map.of(CountedLoad.PARTITION, RecordsToDelete.beforeOffset(2)))
                        .all()
                        .get();
            }
            for (long offset : new long[] {0, 4, 10}) {
                CountedLoad.fetch(broker, offset);
            }
            beans.await("request=FetchConsumer,version=12", "Count", 3L);
            beans.await("LogStartOffset,topic=counted.load,partition=0", "Value", 2L);
            beans.await("metrics,listener=PLAINTEXT,networkProcessor=0", "connection-count", 0.0);
            return beans.read(name -> true);
        }
    }
}
