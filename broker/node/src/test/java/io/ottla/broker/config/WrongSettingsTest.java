package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invalid settings stop the start. The message names the key, the value and what is allowed, in one line. */
class WrongSettingsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        num.io.threads            | abc              | a whole number, at least 1
        num.io.threads            | 0                | a whole number, at least 1
        log.cleaner.enable        | maybe            | true or false
        log.cleaner.min.cleanable.ratio | 1.5        | a number, 0 to 1
        compression.type          | rar              | one of uncompressed, zstd, lz4, snappy, gzip, producer
        compression.gzip.level    | 10               | a whole number, 1 to 9, or -1
        log.cleanup.policy        | forget           | a list of compact, delete
        controller.quorum.voters  | one@localhost:1  | a list of id@host:port
        controller.quorum.voters  | 2@localhost:1    | a list with this node, 1@host:port, since it has the \
        role controller
        controller.quorum.voters  | 1@a:1,2@b:1,1@c:1 | each node id once
        log.dirs                  | /data/${env:ID}  | a path without variables, since they are not replaced
        process.roles             | voter            | a list of broker, controller
        broker.id                 | 2                | the same as node.id
        authorizer.class.name     | kafka.security.authorizer.AclAuthorizer | \
        org.apache.kafka.metadata.authorizer.StandardAuthorizer, which needs no ZooKeeper
        client.quota.callback.class | a.b.C          | nothing, since quota callbacks cannot be loaded
        ottla.plugin.timeout.ms   | 0                | a whole number of milliseconds, at least 1
        group.coordinator.rebalance.protocols | consumer | a list that contains classic
        offsets.topic.compression.codec | 5          | 0 for none, 1 for gzip, 2 for snappy, 3 for lz4, 4 for zstd
        ottla.disk.reserve.bytes  | -1               | a whole number of bytes, at least 0
        ottla.disk.reserve.bytes  | much             | a whole number of bytes, at least 0
        ottla.console.listener    | 9405             | host:port, or :port for this machine alone
        ottla.metrics.listener    | 9404             | host:port, or :port for every address
        ottla.metrics.listener    | localhost:99999  | host:port, or :port for every address
        max.connections.per.ip.overrides | here      | a list of address:limit, with limits up to 2147483647
        max.connections.per.ip.overrides | a:2147483648 | a list of address:limit, with limits up to 2147483647
        listener.name.plaintext.max.connections | ten | a whole number, at least 0
        """)
    void theMessageNamesKeyValueAndWhatIsAllowed(String key, String value, String allowed) {
        assertThatThrownBy(() -> NodeConfigs.builder().set(key, value).build())
                .isInstanceOf(SettingsException.class)
                .hasMessage("wrong value for " + key + ": \"" + value + "\" (allowed: " + allowed + ")");
    }

    /** Settings for ZooKeeper may have this value, which let it choose an id. */
    @Test
    void aBrokerIdOfMinusOneIsRefused() {
        assertThatThrownBy(() -> NodeConfigs.builder(Map.of("broker.id", "-1")).build())
                .isInstanceOf(SettingsException.class)
                .hasMessage("wrong value for broker.id: \"-1\" (allowed: a whole number, at least 0)");
    }

    @Test
    void secretsAreNotPrinted() {
        assertThatThrownBy(() -> NodeConfigs.builder()
                        .set("sasl.login.refresh.buffer.seconds", "x")
                        .build())
                .hasMessageContaining("\"x\"");
        assertThat(NodeConfigs.builder()
                        .set("ssl.key.password", "secret")
                        .build()
                        .toString())
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        log.roll.ms                      | 0  | log.roll.ms must be greater than or equal to 1
        log.cleaner.dedupe.buffer.size   | 9  | log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.
        group.consumer.heartbeat.interval.ms | 50000 | group.consumer.heartbeat.interval.ms must be less than \
        or equal to group.consumer.max.heartbeat.interval.ms
        replica.fetch.wait.max.ms        | 30001 | replica.socket.timeout.ms should always be at least \
        replica.fetch.wait.max.ms to prevent unnecessary socket timeouts
        """)
    void contradictingValuesAreRefused(String key, String value, String message) {
        assertThatThrownBy(() -> NodeConfigs.builder().set(key, value).build()).hasMessage(message);
    }

    @Test
    void eachUnknownKeyCausesAWarning() {
        NodeConfig settings = NodeConfigs.builder()
                .set("log.retention.hour", "1")
                .set("auto.create.tables", "true")
                .set("listener.name.plaintext.scram-sha-256.sasl.jaas.config", "x")
                .build();
        assertThat(settings.warnings())
                .containsExactly(
                        "unknown key log.retention.hour is ignored; did you mean log.retention.hours?",
                        "unknown key auto.create.tables is ignored");
    }

    @ParameterizedTest
    @CsvSource({
        "ottla.metric.listener, did you mean ottla.metrics.listener?",
        "share.delivery.count.limit, did you mean group.share.delivery.count.limit?",
        "retention.ms, did you mean log.retention.ms?",
        "flush.messages, did you mean log.flush.interval.messages?",
        "share.auto.offset.reset, set it for each group",
        "ottla.delivery.delay.ms, set it for each topic"
    })
    void aMisspeltOrMisplacedKeyGetsAdvice(String key, String advice) {
        assertThat(NodeConfigs.builder().set(key, "1").build().warnings())
                .singleElement()
                .asString()
                .contains(key, advice);
    }

    /**
     * Configuration files for Kafka or Confluent's server, and compose files for their images, often have these keys.
     */
    @Test
    void keysThatOnlyKafkaOrConfluentUsesAreIgnoredWithAReason() {
        NodeConfig settings = NodeConfigs.builder()
                .set("zookeeper.connect", "localhost:2181")
                .set("jmx.port", "9101")
                .set("confluent.support.metrics.enable", "false")
                .set("confluent.license.topic.replication.factor", "1")
                .build();
        assertThat(settings.warnings())
                .containsExactly(
                        "unknown key zookeeper.connect is ignored: Ottla needs no ZooKeeper",
                        "unknown key jmx.port is ignored: OTTLA_REMOTE_JMX=true turns on JMX; ottla.metrics.listener offers metrics over"
                                + " HTTP",
                        "unknown keys are ignored: confluent.license.topic.replication.factor,"
                                + " confluent.support.metrics.enable: only Confluent's own server knows them");
    }

    /**
     * Here, the name contains a NUL character. Letters beyond ASCII are refused in the same way if the system's locale
     * lacks them.
     */
    @Test
    void aFolderNameThatTheSystemCannotWriteIsRefused() {
        for (String key : new String[] {"log.dir", "log.dirs", "metadata.log.dir"}) {
            assertThatThrownBy(() -> NodeConfigs.builder().set(key, "a\0b").build())
                    .isInstanceOf(SettingsException.class)
                    .hasMessageStartingWith(
                            "wrong value for " + key + ": \"a\0b\" (allowed: a path that can be written");
        }
    }

    @Test
    void keysWithoutEffectShareOneWarning() {
        NodeConfig settings = NodeConfigs.builder()
                .set("num.io.threads", "16")
                .set("log.preallocate", "true")
                .set("background.threads", "10")
                .build();
        assertThat(settings.warnings())
                .containsExactly("settings that have no effect on Ottla: log.preallocate, num.io.threads");
    }

    @Test
    void moreThanOneReplicaCausesAWarning() {
        NodeConfig settings = NodeConfigs.builder(
                        Map.of("offsets.topic.replication.factor", "3", "default.replication.factor", "2"))
                .build();
        assertThat(settings.warnings())
                .containsExactly(
                        "offsets.topic.replication.factor is 3, but this node is alone: Ottla uses 1",
                        "default.replication.factor is 2, but this node is alone: topics need a replication"
                                + " factor of 1");
        assertThat(settings.groups().topicReplicationFactor()).isEqualTo((short) 1);
    }

    /** If one heartbeat is lost, the next one comes after the session has ended. The broker is then fenced. */
    @Test
    void aHeartbeatIntervalThatIsTooLongCausesAWarning() {
        assertThat(NodeConfigs.builder()
                        .set("broker.heartbeat.interval.ms", "5000")
                        .build()
                        .warnings())
                .containsExactly(
                        "broker.heartbeat.interval.ms is 5000, more than half of broker.session.timeout.ms, which is"
                                + " 9000: the broker may be fenced between two heartbeats");
    }
}
