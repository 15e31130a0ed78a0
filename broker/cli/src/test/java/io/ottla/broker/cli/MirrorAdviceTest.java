package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The steps before a promotion foresee what will stop it, and their advice can be followed. */
@Tag("long")
@Timeout(120)
class MirrorAdviceTest {
    private final MirrorSites sites = new MirrorSites();
    private final MirrorSites.Site source = sites.source;
    private final MirrorSites.Site mirror = sites.mirror;
    private final Promotions promotions = new Promotions(sites);

    @BeforeEach
    void createInput() throws Exception {
        source.create("in", Map.of());
        source.commit("app", "in", new OffsetAndMetadata(0));
    }

    @AfterEach
    void end() {
        sites.close();
    }

    @Test
    void theAdvisedStartLeavesOutTheSchemasThatWereImported() throws Exception {
        source.create("_schemas", Map.of());
        source.create("app-counts-changelog", Map.of());
        mirror.create("_schemas", Map.of());
        sites.succeed("start", "old", "--topics", "in");

        promotions.follow(promotions.refuse("topic:app-counts-changelog", "--accept", "topic:_schemas"));

        assertThat(promotions.succeed("--accept", "topic:_schemas")).contains("Promoted 2 topics");
    }

    @Test
    void aStartThatMeetsTakenNamesOffersAPatternWithoutThem() throws Exception {
        for (String topic : List.of("_schemas", "i.n")) {
            source.create(topic, Map.of());
            mirror.create(topic, Map.of());
        }
        source.create("i-n", Map.of());

        String offer = sites.run("start", "old", "--topics", "_schemas|i.*").err();

        assertThat(offer).contains("leave it out by: --topics '");
        String pattern = offer.substring(offer.indexOf("--topics '")).split("'", -1)[1];
        assertThat(sites.succeed("start", "old", "--topics", pattern))
                .contains("2 matching topics with 2 partitions: i-n, in");
    }

    @Test
    void aPatternThatBacktracksHoldsUpNoClientAndIsNamedUntilItIsSimpler() throws Exception {
        String hardName = "customerorderfulfilmentnotificationsretry_1";
        String hardPattern = "in|(([a-z]+-?)+[.])+events";
        String cause = "takes too many steps for the name '" + hardName + "'";
        sites.succeed("start", "old", "--topics", hardPattern);
        sites.awaitCopy("in");

        try (var consumer = mirror.consumer("creator")) {
            assertThat(consumer.partitionsFor(hardName)).hasSize(1);
            assertThat(consumer.partitionsFor("shop.events")).isEmpty();
        }

        source.create(hardName, Map.of());
        Await.until(() -> sites.succeed("status").contains(cause));
        assertThat(sites.run("start", "old", "--topics", hardPattern).err()).contains(cause);
        assertThat(sites.run("promote", "old", "--dry-run").err()).contains("no inventory could be taken");

        sites.succeed("start", "old", "--topics", "in|[a-z.-]+[.]events");
        assertThat(promotions.succeed()).contains("Promoted 1 topic");
    }

    @Test
    void theOffsetsAreCopiedAgainAfterAGroupsIdHasExhaustedTheStack() throws Exception {
        sites.succeed("start", "old", "--topics", "in", "--groups", "([a-z]|-)+");
        source.commit("a".repeat(30_000), "in", new OffsetAndMetadata(0));
        Await.until(() -> sites.succeed("status").contains("takes too many steps for the name 'aaa"));
        assertThat(sites.succeed("status")).contains("new topics and the groups' offsets may not be copied");
        source.commit("late", "in", new OffsetAndMetadata(0));

        sites.succeed("start", "old", "--topics", "in", "--groups", "[a-z-]+");

        Await.until(() -> mirror.committed("late", "in") != null);
    }

    @Test
    void aStoppedPartitionIsRefusedBeforeProducersAreMoved() throws Exception {
        sites.succeed("start", "old", "--topics", "in");
        mirror.configure("in", "ottla.mirror.stopped", "0:diverged");
        Await.until(() -> sites.succeed("status").contains("stopped as diverged"));

        refuseEarlySteps("in-0 has stopped as diverged");
    }

    @Test
    void aTopicThatTheSourceHasDeletedIsRefusedAndCanBeKeptAlone() throws Exception {
        source.create("trial", Map.of());
        sites.succeed("start", "old", "--topics", "in|trial");
        source.admin.deleteTopics(List.of("trial")).all().get();
        Await.until(() -> sites.succeed("status").contains("the source lacks the topic"));

        promotions.follow(refuseEarlySteps("trial-0 is not copied: the source lacks the topic"));

        assertThat(promotions.succeed()).contains("Promoted 1 topic: in.");
    }

    private CommandRun refuseEarlySteps(String cause) throws Exception {
        CommandRun run = null;
        for (String step : List.of("--dry-run", "--prepare")) {
            run = sites.run("promote", "old", step);
            assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
            assertThat(run.err()).contains(cause, "Nothing was changed");
        }
        assertThat(mirror.config("in", "ottla.mirror.state")).isEqualTo("copying");
        return run;
    }

    @Test
    void theStockOfAGroupThatReadsManyTopicsGrowsOnlyWithTheirNumber() throws Exception {
        List<String> names = IntStream.range(0, 300)
                .mapToObj(number -> (number % 2 == 0 ? "even" : "odd") + ".events-of-the-tenant-" + number)
                .toList();
        source.admin
                .createTopics(names.stream()
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        names.forEach(name -> offsets.put(new TopicPartition(name, 0), new OffsetAndMetadata(0)));
        source.admin.alterConsumerGroupOffsets("lake", offsets).all().get();
        sites.succeed("start", "old", "--topics", "even.*");

        CommandRun refusal = promotions.refuse("topic", "--topic", names.getFirst());

        assertThat(refusal.out() + refusal.err()).hasSizeLessThan(5_000).contains("a --topics that matches these too");
        assertThat(sites.succeed("status", "--json")).hasSizeLessThan(names.size() * 500);
        sites.succeed("start", "old", "--topics", "even.*|odd.*");
        assertThat(promotions.succeed()).contains("Promoted 300 topics");
    }

    @Test
    void aPatternThatCannotBeStoredIsRefused() {
        CommandRun run = sites.run("start", "old", "--topics", "in" + "|other".repeat(6_000));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("at most 32,767 bytes");
    }

    @Test
    void limitsOfTheBrokersThatAreLowerHereAreNoted() throws Exception {
        Map<String, String> raised =
                Map.of("transaction.max.timeout.ms", "3600000", "offsets.retention.minutes", "43200");
        try (var old = new MirrorSites(raised, Map.of(), Map.of("offsets.retention.minutes", "43200"))) {
            old.source.create("in", Map.of());
            old.succeed("start", "old", "--topics", "in");

            assertThat(old.succeed("promote", "old", "--dry-run"))
                    .contains("Note: transaction.max.timeout.ms is 3600000 at the source, but 900000 here")
                    .doesNotContain("offsets.retention.minutes", "power failure");
        }
    }

    @Test
    void aDefaultForFlushesThatOnlyTheSourceHasIsNoted() throws Exception {
        Map<String, String> durable = Map.of("log.flush.interval.messages", "1");
        for (Map<String, String> here : List.of(Map.<String, String>of(), durable)) {
            try (var old = new MirrorSites(durable, Map.of(), here)) {
                old.source.create("plain", Map.of());
                old.source.create("own", Map.of("flush.messages", "1"));
                old.succeed("start", "old", "--topics", "plain|own");

                assertThat(old.succeed("promote", "old", "--dry-run").lines())
                        .filteredOn(line -> line.contains("power failure"))
                        .hasSize(here.isEmpty() ? 1 : 0)
                        .allMatch(line -> line.contains("records of plain. Set log.flush.interval.messages=1"));
            }
        }
    }
}
