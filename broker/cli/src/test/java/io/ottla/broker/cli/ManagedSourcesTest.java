package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.ConfigSource;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mirrors and backups of a source that responds like Azure Event Hubs or Redpanda.
 *
 * <p>The shapes of Event Hubs are from the issues 61, 100 and 143 of Azure/azure-event-hubs-for-kafka, and from
 * Microsoft's FAQ, by which offsets are stored by group and partition. The shapes of Redpanda are from its source of
 * December 2024.
 */
@Tag("long")
@Timeout(120)
class ManagedSourcesTest {
    private static final String TOPIC = "orders";

    @TempDir
    private Path folder;

    private final int sourcePort = FreePorts.pick();
    private final SourceProxy proxy = new SourceProxy(sourcePort);
    private final MirrorSites sites = new MirrorSites(
            Map.of(
                    "listeners",
                    "PLAINTEXT://127.0.0.1:" + sourcePort,
                    "advertised.listeners",
                    "PLAINTEXT://" + proxy.address()),
            Map.of(),
            Map.of());
    private final Promotions promotions = new Promotions(sites);

    /** The groups that Event Hubs would list. */
    private volatile Set<String> running = Set.of();

    ManagedSourcesTest() throws IOException {}

    @BeforeEach
    void fill() throws Exception {
        sites.source.create(TOPIC, Map.of());
        sites.source.send(TOPIC, "first", "second", "third");
        sites.source.commit("nightly", TOPIC, new OffsetAndMetadata(1));
        proxy.changesCommands = true;
    }

    @AfterEach
    void end() throws IOException {
        sites.close();
        proxy.close();
    }

    private void listOnlyRunningGroups(ApiMessage response) {
        if (response instanceof ListGroupsResponse listed) {
            listed.groups(listed.groups().stream()
                    .filter(group -> running.contains(group.groupId()))
                    .map(group -> group.groupState("Stable"))
                    .toList());
        }
    }

    private void actAsEventHubs() {
        Set<Short> lacking = Set.of(ApiKey.DESCRIBE_CONFIGS.id(), ApiKey.DESCRIBE_ACLS.id());
        proxy.needsPartitionsInOffsetFetch = true;
        proxy.greetingVersionMax = 3;
        proxy.answers = response -> {
            listOnlyRunningGroups(response);
            if (response instanceof ApiVersionsResponse versions) {
                versions.apiKeys().stream()
                        .filter(api -> api.apiKey() == ApiKey.API_VERSIONS.id())
                        .forEach(api -> api.maxVersion((short) 3));
                versions.apiKeys(versions.apiKeys().stream()
                        .filter(api -> !lacking.contains(api.apiKey()))
                        .map(api -> api.apiKey() == ApiKey.OFFSET_FETCH.id() ? api.maxVersion((short) 3) : api)
                        .toList());
            } else if (response instanceof MetadataResponse metadata) {
                metadata.topics(metadata.topics().stream()
                        .filter(topic -> !topic.isInternal())
                        .toList());
                metadata.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .forEach(partition -> partition.replicaNodes(List.of()).isrNodes(List.of()));
            }
        };
    }

    private void actAsRedpanda(String writeCaching) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        Map.of(
                        "write.caching", writeCaching,
                        "flush.ms", "100",
                        "flush.bytes", "262144",
                        "retention.ms", "604800000",
                        "delete.retention.ms", "-1",
                        "redpanda.remote.delete", "true",
                        "redpanda.leaders.preference", "none",
                        "redpanda.iceberg.delete", "true",
                        "initial.retention.local.target.ms", "-1")
                .forEach((key, value) -> entries.add(entry(key, value, ConfigSource.DEFAULT)));
        // Redpanda creates its topic _schemas with such settings.
        Map.of("compression.type", "none", "retention.bytes", "-1", "retention.local.target.ms", "-1")
                .forEach((key, value) -> entries.add(entry(key, value, ConfigSource.TOPIC)));
        Map<ApiKey, Integer> newest = Map.of(
                ApiKey.METADATA,
                8,
                ApiKey.OFFSET_FETCH,
                7,
                ApiKey.OFFSET_COMMIT,
                8,
                ApiKey.LIST_GROUPS,
                4,
                ApiKey.API_VERSIONS,
                3);
        proxy.greetingVersionMax = 3;
        proxy.answers = response -> {
            if (response instanceof DescribeConfigsResponse described) {
                described.results().forEach(topic -> topic.configs(entries));
            } else if (response instanceof MetadataResponse metadata) {
                metadata.clusterId("redpanda.0b5d9f3e-6c1a-4a52-9d0e-3f7a2c8b1e44");
            } else if (response instanceof ApiVersionsResponse versions) {
                versions.apiKeys().stream()
                        .filter(api -> newest.containsKey(ApiKey.find(api.apiKey())))
                        .forEach(api -> api.maxVersion(
                                newest.get(ApiKey.find(api.apiKey())).shortValue()));
            }
        };
    }

    private static DescribeConfigsResourceResult entry(String key, String value, ConfigSource source) {
        return new DescribeConfigsResourceResult().name(key).value(value).configSource(source.id());
    }

    private String backup(MirrorSites.Site site, String... words) {
        return backup(ExitCode.OK, site, words);
    }

    private String backup(int exitCode, MirrorSites.Site site, String... words) {
        Stream<String> place = Stream.of("--path=" + folder, "--bootstrap-server=" + site.broker.bootstrapServers());
        CommandRun run = CommandRun.of(
                BackupProgram::new,
                Stream.of(Stream.of("backup"), Stream.of(words), place)
                        .flatMap(part -> part)
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
        return run.out();
    }

    @Test
    void aStoppedGroupThatIsNamedKeepsItsUnreadRecords() throws Exception {
        proxy.answers = this::listOnlyRunningGroups;
        sites.succeed("start", "old", "--topics", TOPIC, "--groups", "nightly");

        promotions.succeed();

        assertThat(sites.mirror.read(TOPIC, "nightly")).containsExactly("1=second", "2=third");
    }

    /** Kafka before 2.6 tells no state, so none of its groups is known to have stopped. */
    private static void tellNoStates(ApiMessage response) {
        if (response instanceof ListGroupsResponse listed) {
            listed.groups().forEach(group -> group.groupState(""));
        }
    }

    @Test
    void aNamedGroupWithoutOffsetsAtAnOldKafkaIsNoGap() {
        proxy.answers = ManagedSourcesTest::tellNoStates;
        sites.succeed("start", "old", "--topics", TOPIC, "--groups", "nightly|planned");

        promotions.succeed();
    }

    /** With the default offsets.topic.replication.factor, a single Kafka broker never gets a coordinator. */
    @Test
    void aKafkaThatCannotHaveGroupsLacksNoGroup() {
        short unavailable = ErrorCode.COORDINATOR_NOT_AVAILABLE.code();
        proxy.answers = response -> {
            listOnlyRunningGroups(response);
            if (response instanceof FindCoordinatorResponse found) {
                found.coordinators().forEach(coordinator -> coordinator.errorCode(unavailable));
            } else if (response instanceof MetadataResponse metadata) {
                metadata.topics().stream()
                        .filter(topic -> topic.isInternal())
                        .forEach(topic ->
                                topic.partitions(List.of()).errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()));
            }
        };
        sites.succeed("start", "old", "--topics", TOPIC, "--groups", "planned");

        promotions.succeed();
    }

    @Test
    void kafkaIsNotAskedForEachPartitionOfAGroupThatItLacks() {
        AtomicInteger emptyRows = new AtomicInteger();
        proxy.answers = response -> {
            tellNoStates(response);
            if (response instanceof OffsetFetchResponse offsets) {
                offsets.groups().stream()
                        .filter(group -> group.groupId().startsWith("gone"))
                        .forEach(group -> emptyRows.addAndGet(group.topics().size()));
            }
        };

        assertThat(backup(sites.source, "create", "--groups", "nightly|gone[1-3]"))
                .contains("1 group.");

        assertThat(emptyRows).hasValue(0);
    }

    @Test
    void aPromotionRefusesIfThePatternFindsNoGroup() {
        proxy.answers = this::listOnlyRunningGroups;
        sites.succeed("start", "old", "--topics", TOPIC, "--groups", "night.*");

        promotions.refuse("unmatched-groups");
    }

    @Test
    void aPromotionFromEventHubsNeedsTheNamesOfTheGroups() throws Exception {
        actAsEventHubs();
        sites.succeed("start", "old", "--topics", TOPIC);
        assertThat(promotions.refuse("unlisted-groups,unchecked").out()).contains("--groups 'billing|nightly'");

        sites.succeed("start", "old", "--topics", TOPIC, "--groups", "(nightly)");
        sites.mirror.configure(TOPIC, "retention.ms", "99999999");
        promotions.accept(promotions.refuse("unchecked"));

        assertThat(sites.mirror.read(TOPIC, "nightly")).containsExactly("1=second", "2=third");
        assertThat(sites.mirror.config(TOPIC, "retention.ms")).isEqualTo("99999999");
        assertThat(sites.mirror.config(TOPIC, "retention.bytes")).isEqualTo("-1");
    }

    @Test
    void theLastCommitOfAGroupThatStopsIsCopied() throws Exception {
        running = Set.of("nightly");
        proxy.answers = this::listOnlyRunningGroups;
        sites.succeed("start", "old", "--topics", TOPIC);
        sites.awaitCopy(TOPIC);
        Await.until(() -> sites.succeed("promote", "old", "--dry-run").contains("the offsets of 1 group"));

        running = Set.of();
        sites.source.commit("nightly", TOPIC, new OffsetAndMetadata(2));
        promotions.accept(promotions.refuse("unlisted-groups"));

        assertThat(sites.mirror.read(TOPIC, "nightly")).containsExactly("2=third");
    }

    @Test
    void aBackupOfEventHubsSavesNamedGroupsAndThoseOfTheLastPoint() throws Exception {
        actAsEventHubs();
        assertThat(backup(ExitCode.FAILED, sites.source, "create")).contains("[unlisted-groups]", "0 groups");
        assertThat(backup(sites.source, "create", "--groups", "nightly"))
                .contains("1 group.")
                .doesNotContain("unlisted-groups");

        sites.source.commit("nightly", TOPIC, new OffsetAndMetadata(2));
        backup(sites.source, "create", "--keep-within", "1d", "--accept", "unlisted-groups");
        assertThat(backup(ExitCode.FAILED, sites.mirror, "restore")).contains("[unlisted-groups]");
        backup(sites.mirror, "restore", "--accept", "unlisted-groups");

        assertThat(sites.mirror.read(TOPIC, "nightly")).containsExactly("2=third");
    }

    @Test
    void aPromotionFromRedpandaNeedsAnFsyncOfEachWrite() throws Exception {
        actAsRedpanda("false");
        sites.succeed("start", "old", "--topics", TOPIC);

        Matcher advice = Pattern.compile(
                        "Run: ottla configs --alter --entity-type brokers --entity-default --add-config (\\S+)=(\\S+)"
                                + " --bootstrap-server " + sites.mirror.broker.bootstrapServers())
                .matcher(promotions.refuse("fsync").out());
        assertThat(advice.find()).isTrue();
        sites.mirror.configure(new ConfigResource(ConfigResource.Type.BROKER, ""), advice.group(1), advice.group(2));
        Await.until(() -> sites.mirror.config(TOPIC, "flush.messages").equals("1"));

        assertThat(promotions.succeed()).doesNotContain("more durable");
    }

    @Test
    void aMirrorOfRedpandaKeepsItsOwnFlushMessages() throws Exception {
        actAsRedpanda("disabled");
        sites.succeed("start", "old", "--topics", TOPIC);
        sites.mirror.configure(TOPIC, "flush.messages", "1");

        promotions.succeed();

        assertThat(sites.mirror.config(TOPIC, "flush.messages")).isEqualTo("1");
    }

    @Test
    void aTopicWithWriteCachingNeedsNoFsync() {
        actAsRedpanda("true");
        sites.succeed("start", "old", "--topics", TOPIC);

        promotions.succeed();
    }

    @Test
    void aRestoredTopicOfRedpandaGetsAnFsyncOfEachWrite() throws Exception {
        actAsRedpanda("false");
        backup(sites.source, "create");
        backup(sites.mirror, "restore");

        assertThat(sites.mirror.config(TOPIC, "flush.messages")).isEqualTo("1");
    }

    @Test
    void moveCheckSendsUsersOfRedpandaToAMirror() {
        actAsRedpanda("false");

        CommandRun run = CommandRun.of(MoveCheckProgram::new, "move-check", "--bootstrap-server", proxy.address());

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USE);
        assertThat(run.err()).contains("Redpanda", "ottla mirror");
    }

    @Test
    void aPromotionThatHasEndedCannotBeCancelled() {
        sites.succeed("start", "old", "--topics", TOPIC);
        promotions.succeed();

        assertThat(sites.run("promote", "old", "--cancel").exitCode()).isEqualTo(ExitCode.FAILED);
    }
}
