package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ottla mirror reverse} with Kafka's clients. Both sites begin with the records a and b. */
@Tag("long")
class MirrorReverseTest {
    private static final String TOPIC = "orders";

    private MirrorSites sites;
    private MirrorSites.Site first;
    private MirrorSites.Site second;

    private void copy(Map<String, String> ofBroker, Map<String, String> ofTopic) throws Exception {
        sites = MirrorSites.bothWays(ofBroker);
        first = sites.source;
        second = sites.mirror;
        first.create(TOPIC, ofTopic);
        first.send(TOPIC, "a", "b");
        sites.succeed("start", "old", "--topics", TOPIC);
        sites.awaitCopy(TOPIC);
    }

    private void promote() {
        sites.succeed("promote", "old", "--now");
    }

    private CommandRun reverse(String... options) {
        return MirrorSites.runAt(
                first,
                Stream.concat(Stream.of("reverse", "new", "--topics", ".*"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void assertRefused(String reason) throws Exception {
        CommandRun run = reverse();
        assertThat(run.exitCode()).isOne();
        assertThat(run.err()).contains("nothing was changed", reason);
        first.send(TOPIC, "still writable");
    }

    @AfterEach
    void end() {
        sites.close();
    }

    @Test
    void aDrillKeepsSharedRecordsAndSavesTheOthers() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.send(TOPIC, "left 1", "left 2");
        first.commit("ahead", TOPIC, new OffsetAndMetadata(4));
        second.send(TOPIC, "x", "y", "z");
        second.commit("moved", TOPIC, new OffsetAndMetadata(4));

        assertThat(reverse("--dry-run").out())
                .contains("orders-0: the source lacks its last 2 records, from offset 2 on");
        first.send(TOPIC, "left 3");
        assertThat(reverse().out()).contains("its last 3 records, from offset 2 on");
        assertThat(reverse("--json").json().get("forks"))
                .isEqualTo(List.of(
                        Map.of("topic", TOPIC, "partition", 0L, "offset", 2L, "ownOffsets", 3L, "copiedAnew", false)));

        assertThatThrownBy(() -> first.send(TOPIC, "late")).hasMessageContaining("read-only mirror of the source new");
        String folder = first.admin
                .describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next();
        assertThat(CommandRun.of(SalvageProgram::new, "salvage", "--records", folder)
                        .out())
                .hasLineCount(3)
                .contains("left 1", "left 2", "left 3");

        assertThat(MirrorSites.runAt(first, "promote", "new", "--quiet-seconds", "0")
                        .out())
                .contains("Promoted 1 topic");
        assertThat(first.read(TOPIC, "ahead")).containsExactly("2=x", "3=y", "4=z");
        assertThat(first.read(TOPIC, "moved")).containsExactly("4=z");
        assertRefused("Run this command at the other site");

        assertThat(sites.succeed("reverse", "old", "--topics", TOPIC)).contains("lacks none");
        sites.awaitCopy(TOPIC);
        assertThat(second.read(TOPIC, "fresh")).containsExactly("0=a", "1=b", "2=x", "3=y", "4=z", "5=still writable");
    }

    @Test
    void aTopicThatOnlyThisSiteHasIsNamedUntilItIsCopied() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.create("forgotten", Map.of());
        first.send("forgotten", "a");
        assertThat(reverse().out()).contains("only this cluster has", "forgotten");

        assertThat(sites.succeed("start", "old", "--topics", "forgotten|typo")).contains("'typo'");
        sites.awaitCopy("forgotten");
        sites.succeed("promote", "old", "--topic", "forgotten", "--quiet-seconds", "0");
        CommandRun again = reverse();
        assertThat(again.err()).isEmpty();
        assertThat(again.out()).doesNotContain("only this cluster has");
    }

    @Test
    void aTopicThatIsNoPromotedCopyIsRefused() throws Exception {
        copy(Map.of(), Map.of());
        assertRefused("Promote it there first");
        promote();
        first.admin
                .createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                .all()
                .get();
        assertRefused("more partitions here");
        first.admin.deleteTopics(List.of(TOPIC)).all().get();
        first.create(TOPIC, Map.of());
        assertRefused("was not copied from this one");
    }

    @Test
    void aGroupWithMembersHoldsUpTheCut() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.send(TOPIC, "left");
        CompletableFuture<CommandRun> reversal;
        try (var member = first.consumer("busy")) {
            member.subscribe(List.of(TOPIC));
            Await.until(() -> !member.poll(Duration.ofMillis(20)).isEmpty());
            member.commitSync();
            reversal = CompletableFuture.supplyAsync(this::reverse);

            Await.until(() -> MirrorSites.runAt(first, "status").out().contains("the group busy has members here"));
            assertThat(first.end(TOPIC)).isEqualTo(3);
        }

        assertThat(reversal.get().exitCode()).isZero();
        assertThat(first.committed("busy", TOPIC).offset()).isEqualTo(2);
    }

    @Test
    void aCancelledReversalTakesNoOffsetsOfTheOtherSite() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.send(TOPIC, "left");
        second.send(TOPIC, "x", "y");
        second.commit("moved", TOPIC, new OffsetAndMetadata(3));
        try (var member = first.consumer("busy")) {
            member.subscribe(List.of(TOPIC));
            Await.until(() -> !member.poll(Duration.ofMillis(20)).isEmpty());
            member.commitSync();
            Thread command = Thread.ofPlatform().start(this::reverse);
            Await.until(() -> MirrorSites.runAt(first, "status").out().contains("the group busy has members here"));
            command.interrupt();
            command.join();
            assertThat(MirrorSites.runAt(first, "promote", "new", "--now").exitCode())
                    .isZero();
        }

        // The round that reports this has also dealt with the groups.
        Await.until(() -> MirrorSites.runAt(first, "status").out().contains("more record"));
        assertThat(first.read(TOPIC, "moved")).contains("2=left");
        assertThat(sites.succeed("reverse", "old", "--topics", TOPIC)).contains("its last 2 records, from offset 2 on");
    }

    @Test
    void aConsumerThatHasReadCutRecordsGoesBackToTheFork() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.send(TOPIC, "left");
        second.send(TOPIC, "x", "y");
        reverse();

        List<String> values = new ArrayList<>();
        try (var consumer = first.consumer("alone")) {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, new OffsetAndMetadata(3, Optional.of(0), ""));
            Await.until(() -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
                return values.contains("y");
            });
        }
        assertThat(values).containsExactly("x", "y");
    }

    @Test
    void aCompactedLogWithoutOwnRecordsStaysIfEachWasFlushed() throws Exception {
        copy(Map.of(), Map.of("cleanup.policy", "compact", "flush.messages", "1"));
        promote();
        second.send(TOPIC, "a");

        assertThat(reverse().out()).contains("lacks none").doesNotContain("anew");
    }

    @Test
    void theOperatorIsToldWhichSavedRecordsMatterAndWhereTheyAre() throws Exception {
        copy(Map.of(), Map.of("cleanup.policy", "compact"));
        promote();
        first.send(TOPIC, "left");

        assertThat(reverse().out()).contains("copied anew. The records before offset 2 had reached the source");
        String address = "--bootstrap-server=" + first.broker.bootstrapServers();
        Await.until(
                () -> CommandRun.of(StatusProgram::new, "status", address).out().contains("records-to-salvage"));
        MirrorSites.runAt(first, "promote", "new", "--now");
        first.admin.deleteTopics(List.of(TOPIC)).all().get();
        assertThat(CommandRun.of(BalanceProgram::new, "drain", "1", address).err())
                .contains("a drain does not move them");
        Await.until(() -> CommandRun.of(BalanceProgram::new, "drain", "1", "--apply", address)
                .out()
                .contains("has no replicas"));
        CommandRun drain = CommandRun.of(BalanceProgram::new, "drain", "1", "--apply", address);
        assertThat(drain.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(drain.err()).contains("ottla salvage --delete");
    }

    @Test
    void theNewSiteNoLongerCountsRecordsAsLeftBehind() throws Exception {
        copy(Map.of(), Map.of());
        promote();
        first.send(TOPIC, "left");
        second.send(TOPIC, "x", "y");
        Await.until(() -> statusAfterChoice("one").contains("the source has 1 more record"));

        reverse();
        sites.awaitCopy(TOPIC);

        Await.until(() -> !statusAfterChoice("two").contains("more record"));
    }

    /** Another choice makes the brokers begin a round at once. */
    private String statusAfterChoice(String topics) {
        sites.succeed("start", "old", "--topics", topics);
        return sites.succeed("status");
    }

    @Test
    void aTieredTopicIsReversedOnlyWithoutACut(@TempDir Path bucket) throws Exception {
        copy(
                Map.of("remote.log.storage.system.enable", "true", "rsm.config.storage.root", bucket.toString()),
                Map.of("remote.storage.enable", "true"));
        promote();
        second.send(TOPIC, "x");
        assertThat(reverse().out()).contains("lacks none");
        sites.awaitCopy(TOPIC);

        MirrorSites.runAt(first, "promote", "new", "--now");
        sites.succeed("reverse", "old", "--topics", TOPIC);
        promote();
        first.send(TOPIC, "left");
        assertRefused("tiered topic cannot be saved");
    }
}
