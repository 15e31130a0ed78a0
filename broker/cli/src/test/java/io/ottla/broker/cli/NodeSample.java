package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.team;

import io.ottla.broker.control.clock.ClockFiles;
import io.ottla.broker.control.clock.ClockMemory;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Makes the sample of release 2.0.0 for {@link StoredNodeTest}: the log directory of a single node, with a team and these
 * topics.
 *
 * <pre>
 *   deleted    lies in the bin. One of its groups had its offset in an open transaction, which then committed
 *   erased     was deleted with --skip-bin
 *   trimmed    has a whole segment and a part of the next segment in the bin
 *   purged     was emptied, and its records were purged from the bin
 *   returned   has the old records of "emptied", which were undeleted
 *   lowered    has a lower retention, which is yet to be applied
 *   used       was written and read
 *   jobs-dlq   has three letters about "jobs". One was replayed before an undelete of this topic, and one after it
 * </pre>
 */
final class NodeSample {
    static final String DATA = "data";
    static final String TOPIC_LIST = "topics.json";
    /** A folder with the file of a clock that is in doubt, so that its three numbers differ. */
    static final String CLOCK = "doubted-clock";

    static final ClockMemory.Reading READING = new ClockMemory.Reading(1_800_000_000_000L, 1_900_000_000_000L, 600_000);

    private final MirrorSites.Site site;
    private final ShortFormUser user;

    private NodeSample(MirrorSites.Site site) {
        this.site = site;
        this.user = ShortFormUser.at(site.broker.endpoints().getFirst());
    }

    /** Starts a node that keeps its bin and the notes about offsets at any date. */
    static MirrorSites.Site start(Path folder, Duration retentionCheck) {
        return new MirrorSites.Site(
                Map.of(
                        "log.dir", folder.resolve(DATA).toString(),
                        "ottla.defaults", "ottla",
                        "ottla.bin.retention.ms",
                                Long.toString(Duration.ofDays(36_500).toMillis()),
                        "ottla.clock.hold.ms", "0",
                        "auto.create.topics.enable", "false",
                        "log.cleaner.enable", "false",
                        "log.retention.ms", "-1",
                        "log.retention.check.interval.ms", Long.toString(retentionCheck.toMillis())),
                Map.of());
    }

    static ClockFiles clockIn(Path logDir) {
        return new ClockFiles(FileDisk.forThisSystem(), List.of(logDir), SpaceReserve.DEFAULT, Runnable::run);
    }

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        MirrorSites.Site site = start(folder, Duration.ofDays(1));
        try {
            NodeSample sample = new NodeSample(site);
            sample.useTopic();
            sample.deleteTopics();
            sample.deleteRecords();
            sample.replayLetters();
            DeclaringUser.at(site.broker)
                    .applyWith(
                            0, team("payments", "topicPrefix: pay., maxPartitions: 4, maxBytes: 5GiB, minReplicas: 1"));
            sample.lowerRetention();
            Files.writeString(folder.resolve(TOPIC_LIST), sample.user.run(0, "topics list --json"));
        } finally {
            site.close();
        }
        clockIn(Files.createDirectory(folder.resolve(CLOCK))).store(READING);
        StoredFolders.pack(folder, Path.of(arguments[1]));
    }

    private void fill(String topic, Map<String, String> settings) throws Exception {
        site.create(topic, settings);
        site.send(topic, "a", "b", "c");
    }

    private void awaitInBin(String topic) {
        Await.until(() -> user.run(0, "bin list").contains(topic + " "));
    }

    private void useTopic() throws Exception {
        fill("used", Map.of());
        site.read("used", "reader");
    }

    private void deleteTopics() throws Exception {
        fill("deleted", Map.of("max.message.bytes", "4711"));
        site.commit("billing", "deleted", new OffsetAndMetadata(1, "a:note"));
        try (var producer = site.producer(Map.of("transactional.id", "shipping"))) {
            producer.initTransactions();
            producer.beginTransaction();
            try (var member = site.consumer("shipping")) {
                ConsumerGroupMetadata group = member.groupMetadata();
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("deleted", 0), new OffsetAndMetadata(2, "pending")), group);
            }
            user.run(0, "topics delete --force deleted");
            awaitInBin("deleted");
            Await.until(() -> site.committed("billing", "deleted") == null);
            producer.commitTransaction();
        }
        fill("erased", Map.of());
        user.run(0, "topics delete --force --skip-bin erased");
    }

    private void deleteRecords() throws Exception {
        for (String topic : List.of("trimmed", "purged", "emptied")) {
            fill(topic, Map.of());
            user.run(0, "topics empty --force " + topic);
            awaitInBin(topic);
        }
        user.run(0, "bin purge --force purged");
        user.run(0, "topics undelete emptied --as returned");
        site.send("trimmed", "d", "e");
        site.admin
                .deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(4)))
                .all()
                .get();
        Await.until(() -> user.run(0, "bin list").matches("(?s).*trimmed [^0-9]*4 .*"));
    }

    private void replayLetters() throws Exception {
        user.run(0, "topics create jobs -p 2");
        site.create("jobs-dlq", Map.of());
        try (var producer = site.producer(Map.of())) {
            for (int number = 0; number < 3; number++) {
                producer.send(LetterSite.letter("jobs-dlq", "jobs", number, "Timeout"))
                        .get();
            }
        }
        user.run(0, "dead-letters replay jobs-dlq --count 1");
        user.run(0, "topics delete --force jobs-dlq");
        awaitInBin("jobs-dlq");
        user.run(0, "topics undelete jobs-dlq");
        user.run(0, "dead-letters replay jobs-dlq --count 1");
    }

    private void lowerRetention() throws Exception {
        fill("lowered", Map.of());
        var setting = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "lowered");
        site.admin
                .incrementalAlterConfigs(Map.of(topic, List.of(setting)))
                .all()
                .get();
        Await.until(() -> site.config("lowered", "retention.ms").equals("1"));
    }
}
