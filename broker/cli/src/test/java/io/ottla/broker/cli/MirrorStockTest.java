package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A planned promotion refuses while a topic that applications need has no mirror. */
@Tag("long")
@Timeout(120)
class MirrorStockTest {
    private final MirrorSites sites = new MirrorSites();
    private final MirrorSites.Site source = sites.source;
    private final MirrorSites.Site mirror = sites.mirror;
    private final Promotions promotions = new Promotions(sites);

    @BeforeEach
    void createInput() throws Exception {
        source.create("in", Map.of());
        source.send("in", "a", "b");
        source.commit("app", "in", new OffsetAndMetadata(1));
    }

    @AfterEach
    void end() {
        sites.close();
    }

    @Test
    void theTopicsThatAGroupNeedsAreMissedAndTheAdvisedStartCopiesThem() throws Exception {
        for (String topic :
                List.of("app-a.b-changelog", "app-x-repartition", "app-two-c-changelog", "_schemas", "side", "other")) {
            source.create(topic, Map.of());
        }
        source.send("app-a.b-changelog", "state");
        source.commit("app", "side", new OffsetAndMetadata(0));
        source.commit("app-two", "other", new OffsetAndMetadata(0));
        source.commit("unchosen", "in", new OffsetAndMetadata(0));
        source.commit(BackupMark.GROUP, "in", new OffsetAndMetadata(0));
        sites.succeed("start", "old", "--topics", "in", "--groups", "app.*", "--throttle", "50MB");

        CommandRun refusal =
                promotions.refuse("topic:_schemas,topic:app-a.b-changelog,topic:app-x-repartition,topic:side");
        assertThat(sites.succeed("status"))
                .contains("Problem: the topic side is not copied, but is read by the group app");
        assertThat(refusal.out()).contains("--groups 'app.*' --throttle 5");
        promotions.follow(refusal);

        assertThat(promotions.succeed())
                .contains(
                        "Arrived: 5 topics with 5 partitions, the offsets of 1 group,",
                        "are not copied: app-two-c-changelog, other.",
                        "do not match --groups, and stay there: unchosen.")
                .doesNotContain("Missing");
        assertThat(mirror.read("app-a.b-changelog", "new")).containsExactly("0=state");
        assertThat(mirror.committed("app", "side").offset()).isZero();
    }

    @Test
    void aMisspeltGroupIsMissedUntilThePatternIsCorrected() throws Exception {
        source.commit("billing", "in", new OffsetAndMetadata(2));
        sites.succeed("start", "old", "--topics", "in", "--groups", "app|biling.*");

        assertThat(promotions.refuse("unmatched-groups").out()).contains("'biling.*'", "billing");
        sites.succeed("start", "old", "--topics", "in", "--groups", "app|billing.*");

        promotions.succeed();
        assertThat(mirror.committed("billing", "in").offset()).isEqualTo(2);
    }

    @Test
    @Guarantee("promotion-checks")
    void aGapStopsAllPlannedStepsUntilItIsAccepted() throws Exception {
        for (String topic : List.of("app-counts-changelog", "side", "unread")) {
            source.create(topic, Map.of());
        }
        source.commit("app", "side", new OffsetAndMetadata(0));
        sites.succeed("start", "old", "--topics", "in|unread");

        for (String step : List.of("--dry-run", "--prepare")) {
            CommandRun run = sites.run("promote", "old", step);
            assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
            assertThat(run.err()).contains("app-counts-changelog", "Nothing was changed");
        }
        assertThat(sites.succeed("promote", "old", "--dry-run", "--accept", "topic", "--json"))
                .contains("\"groups\":[\"app\"]", "\"name\":\"topic:side\"");
        assertThat(mirror.config("in", "ottla.mirror.state")).isEqualTo("copying");
        promotions.succeed("--topic", "unread");
        promotions.refuse("topic:app-counts-changelog", "--accept", "topic:side");

        assertThat(promotions.accept(promotions.refuse("topic:app-counts-changelog,topic:side")))
                .contains("Accepted: the topic side is not copied");
    }

    @Test
    void eachWayOfAPromotionHasADryRun() throws Exception {
        sites.succeed("start", "old", "--topics", "in");

        sites.succeed("promote", "old", "--prepare", "--dry-run");
        assertThat(sites.succeed("promote", "old", "--now", "--dry-run")).contains("in: ", "Nothing was changed");
        assertThat(mirror.config("in", "ottla.mirror.state")).isEqualTo("copying");

        sites.succeed("promote", "old", "--prepare");
        assertThat(sites.succeed("promote", "old", "--cancel", "--dry-run")).contains("1 topic", "Nothing was changed");
        Await.until(() -> mirror.config("in", "ottla.mirror.state").equals("promoting"));
    }

    @Test
    void theSchemasOfAHostedRegistryAreMissed() throws Exception {
        source.send("in", "\0\0\0\0\7first", "\0\0\0\0\7second");
        sites.succeed("start", "old", "--topics", "in");
        sites.awaitCopy("in");

        CommandRun refusal = promotions.refuse("hidden-schemas");

        assertThat(refusal.out()).contains("the records of in seem to use schemas");
        promotions.accept(refusal);
    }

    @Test
    void theSchemasOfAHostedRegistryHoldUpNoOtherTopic() throws Exception {
        source.create("framed", Map.of());
        source.send("framed", "\0\0\0\0\7first", "\0\0\0\0\7second");
        source.send("in", "plain");
        sites.succeed("start", "old", "--topics", "in|framed");
        sites.awaitCopy("in");
        sites.awaitCopy("framed");
        promotions.refuse("hidden-schemas", "--topic", "framed");

        sites.succeed("promote", "old", "--topic", "in");
    }

    @Test
    void aRegistryOfThisClusterDoesNotStandForThatOfTheSource() throws Exception {
        source.create("_schemas", Map.of("cleanup.policy", "compact"));
        mirror.create("_schemas", Map.of("cleanup.policy", "compact"));
        sites.succeed("start", "old", "--topics", "in");

        CommandRun refusal = promotions.refuse("topic:_schemas");
        assertThat(refusal.out()).contains("Delete the topic of that name here");
        mirror.admin.deleteTopics(List.of("_schemas")).all().get();
        promotions.follow(refusal);

        assertThat(promotions.succeed()).contains("Promoted 2 topics");
    }

    @Test
    void aPromotionAtOnceTellsTheLastStock() throws Exception {
        source.create("app-counts-changelog", Map.of());
        sites.succeed("start", "old", "--topics", "in");
        Await.until(() -> sites.succeed("status").contains("app-counts-changelog"));
        source.broker.close();

        assertThat(sites.succeed("promote", "old", "--now"))
                .contains("Missing: the topic app-counts-changelog is not copied", "Promoted 1 topic");
    }

    @Test
    void aConsumerDoesNotCreateATopicInThePlaceOfAMirror() throws Exception {
        sites.succeed("start", "old", "--topics", "in|late");

        try (var consumer = mirror.consumer("reader")) {
            assertThat(consumer.partitionsFor("late")).isEmpty();
            assertThat(consumer.partitionsFor("own")).hasSize(1);
            source.create("late", Map.of());
            source.send("late", "first");
            promotions.succeed();

            assertThat(mirror.read("late", "new")).containsExactly("0=first");
        }
    }

    @Test
    void aStoppedMirrorThatIsDeletedUnderItsConsumerIsCopiedAnew() throws Exception {
        sites.succeed("start", "old", "--topics", "in");
        mirror.configure("in", "ottla.mirror.stopped", "0:diverged");
        Await.until(() -> sites.succeed("status").contains("stopped as diverged"));
        assertThat(sites.run("promote", "old").err()).contains("Delete the topic to copy it anew");

        try (var consumer = mirror.consumer("reader")) {
            mirror.admin.deleteTopics(List.of("in")).all().get();
            Await.until(() -> !consumer.partitionsFor("in").isEmpty());
        }

        promotions.succeed();
        assertThat(mirror.read("in", "app")).containsExactly("1=b");
    }

    @Test
    void aTopicThatHasTakenTheNameOfAMirrorIsMissedAlsoAfterTheOthersArePromoted() throws Exception {
        sites.succeed("start", "old", "--topics", "in|late");
        mirror.create("late", Map.of());
        source.create("late", Map.of());
        source.send("late", "first");

        promotions.refuse("topic:late");
        promotions.succeed("--topic", "in");
        assertThat(promotions.refuse("topic:late").out()).contains("delete the topic here, and it is copied");
        mirror.admin.deleteTopics(List.of("late")).all().get();

        promotions.succeed();
        assertThat(mirror.read("late", "new")).containsExactly("0=first");
    }

    @Test
    void startForeseesAStaleMirror() throws Exception {
        source.create("table", Map.of("cleanup.policy", "compact", "delete.retention.ms", "100"));
        source.configure("in", "delete.retention.ms", "100");

        assertThat(sites.succeed("start", "old", "--topics", ".*", "--dry-run"))
                .contains("stop as stale", "half of it: table. At the source, raise it to 86400000");
        source.configure("table", "delete.retention.ms", "86400000");

        assertThat(sites.succeed("start", "old", "--topics", ".*", "--dry-run")).doesNotContain("Warning");
    }

    @Test
    void aPromotedTopicTakesTheTimestampsThatItsSourceTook() throws Exception {
        try (var old = new MirrorSites(
                Map.of("log.message.timestamp.after.max.ms", "" + Long.MAX_VALUE), Map.of(), Map.of())) {
            old.source.create("future", Map.of());
            old.succeed("start", "old", "--topics", "future");
            new Promotions(old).succeed();

            try (var producer = old.mirror.producer(Map.of())) {
                long tomorrowMs = Instant.now().plus(Duration.ofDays(1)).toEpochMilli();
                assertThat(producer.send(new ProducerRecord<>("future", 0, tomorrowMs, "k", "v"))
                                .get()
                                .offset())
                        .isZero();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "billing-.*"})
    void aSourceWithoutGroupsLacksNoGroup(String groups) throws Exception {
        try (MirrorSites others = new MirrorSites()) {
            others.source.create("in", Map.of());
            others.source.send("in", "a");
            others.succeed("start", "old", "--topics", "in", "--groups", groups);

            new Promotions(others).succeed();
        }
    }
}
