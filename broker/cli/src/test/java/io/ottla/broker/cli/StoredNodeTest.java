package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.text.json.Json;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what release 2.0.0 adds to a node's log directory, at any date. {@link NodeSample} made the sample, and it is never
 * made anew. The tests share a node, and each has its own topics.
 */
@Tag("full")
@Timeout(120)
@Guarantee("stored-data")
class StoredNodeTest {
    /** A copy of the sample that no node opens. */
    @TempDir
    private static Path untouched;

    @TempDir
    private static Path opened;

    private static MirrorSites.Site site;
    private static ShortFormUser user;

    @BeforeAll
    static void start() throws IOException {
        for (Path folder : List.of(untouched, opened)) {
            StoredFolders.unpack(StoredNodeTest.class.getResourceAsStream("/datafolder/node-2.0.0.zip"), folder);
        }
        site = NodeSample.start(opened, Duration.ofMillis(100));
        user = ShortFormUser.at(site.broker.endpoints().getFirst());
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static void undelete(String topic) {
        Await.until(() -> user.run(0, "bin list").contains(topic + " "));
        user.run(0, "topics undelete " + topic);
    }

    private static Path storedData() {
        return untouched.resolve(NodeSample.DATA);
    }

    private static ClusterImage storedImage() throws IOException {
        return StoredMetadata.in(FileDisk.forThisSystem(), storedData(), "unused")
                .orElseThrow();
    }

    @Test
    void aDeletedTopicComesBackWithItsSettingsAndOffsets() throws Exception {
        undelete("deleted");

        assertThat(site.read("deleted", "reader")).containsExactly("0=a", "1=b", "2=c");
        assertThat(site.config("deleted", "max.message.bytes")).isEqualTo("4711");
        assertThat(site.committed("billing", "deleted")).isEqualTo(new OffsetAndMetadata(1, "a:note"));
        assertThat(site.committed("shipping", "deleted")).isEqualTo(new OffsetAndMetadata(2, "pending"));
    }

    @Test
    void aWholeSegmentAndAPartComeBack() throws Exception {
        undelete("trimmed");

        assertThat(site.read("trimmed-restored", "reader")).containsExactly("0=a", "1=b", "2=c", "3=d");
        assertThat(site.read("trimmed", "reader")).containsExactly("4=e");
    }

    @Test
    void theRecordsOfALoweredRetentionGoToTheBin() throws Exception {
        undelete("lowered");

        assertThat(site.read("lowered-restored", "reader")).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aPurgeHasLeftItsTrace() throws IOException {
        List<String> names = FileDisk.forThisSystem().list(storedData().resolve("purged-0"));

        assertThat(names.stream().flatMap(name -> BinnedSegment.parse(name).stream()))
                .singleElement()
                .matches(file -> file.isTrace() && file.endOffset() == 3, "is a trace at offset 3");
    }

    /** A broker that was away learns of an erasure in this way. */
    @Test
    void theMetadataLogTellsOfTheErasure() throws IOException {
        assertThat(StoredMetadata.settingsOfDeleted(FileDisk.forThisSystem(), storedData(), Long.MAX_VALUE)
                        .values())
                .filteredOn(Exemptions::hasBinOff)
                .hasSize(1);
    }

    @Test
    void undeletedRecordsKeepTheirOrigin() throws Exception {
        ClusterImage image = storedImage();
        TopicMirror keys = TopicMirror.of(image.configs().ofTopic("returned")).orElseThrow();

        assertThat(Origin.of(keys.source()))
                .hasValue(new Origin(
                        Kind.OLD_RECORDS,
                        "emptied",
                        image.topics().topic("emptied").id()));
        assertThat(site.read("returned", "reader")).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aReplaySendsOnlyTheWaitingLetter() throws Exception {
        assertThat(user.run(0, "dead-letters list jobs-dlq")).contains("jobs-dlq: 1 waiting");

        user.run(0, "dead-letters replay jobs-dlq");

        assertThat(site.read("jobs", "reader"))
                .map(record -> record.substring(record.indexOf('=') + 1))
                .containsExactly("{\"n\":0}", "{\"n\":2}");
    }

    @Test
    void theTeamKeepsItsLimits() throws IOException {
        assertThat(Teams.in(storedImage()).teamOf("pay.orders"))
                .hasValue(
                        new Team("pay.", "payments", OptionalInt.of(4), OptionalLong.of(5L << 30), OptionalInt.of(1)));
    }

    /** The command shifts both times alike, from the broker's clock to its own. */
    @Test
    void aTopicKeepsItsLastWriteAndRead() throws Exception {
        Use stored = useIn(Files.readString(untouched.resolve(NodeSample.TOPIC_LIST)));

        Use found = useIn(user.run(0, "topics list --json"));

        assertThat(found.writeMs()).isCloseTo(stored.writeMs(), within(60_000L));
        assertThat(found.readMs() - found.writeMs()).isEqualTo(stored.readMs() - stored.writeMs());
    }

    private record Use(long writeMs, long readMs) {}

    private static Use useIn(String topicList) throws Exception {
        Map<?, ?> used = ((List<?>) Json.object(topicList).get("topics"))
                .stream()
                        .map(topic -> (Map<?, ?>) topic)
                        .filter(topic -> topic.get("name").equals("used"))
                        .findFirst()
                        .orElseThrow();
        return new Use((Long) used.get("lastWrite"), (Long) used.get("lastRead"));
    }

    @Test
    void theClockKeepsItsReading() {
        assertThat(NodeSample.clockIn(untouched.resolve(NodeSample.CLOCK)).ofLastRun())
                .hasValue(NodeSample.READING);
    }
}
