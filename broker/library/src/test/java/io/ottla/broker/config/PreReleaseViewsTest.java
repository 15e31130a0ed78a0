package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.sasl.SaslMechanism;
import io.ottla.broker.sasl.SaslSettings;
import io.ottla.broker.sasl.jwt.JwtRules;
import io.ottla.broker.sasl.jwt.TokenSettings;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The accessors and constructors of the pre-releases give and take the values that the broker uses. */
@SuppressWarnings("deprecation")
class PreReleaseViewsTest {
    @TempDir
    Path data;

    private NodeConfig settings() {
        return NodeConfig.builder()
                .listen("localhost", 0)
                .data(data)
                .set("num.network.threads", "2")
                .set("socket.send.buffer.bytes", "5000")
                .set("socket.receive.buffer.bytes", "6000")
                .set("max.connections", "70")
                .set("max.connections.per.ip", "60")
                .set("log.flush.scheduler.interval.ms", "1001")
                .set("log.flush.offset.checkpoint.interval.ms", "1002")
                .set("log.flush.start.offset.checkpoint.interval.ms", "1003")
                .set("replica.high.watermark.checkpoint.interval.ms", "1004")
                .set("log.retention.check.interval.ms", "1005")
                .set("producer.id.expiration.check.interval.ms", "1006")
                .build();
    }

    @Test
    void formerAccessorsReturnTheConfiguredValues() {
        NetworkSettings network = settings().network();
        StorageSettings storage = settings().storage();

        assertThat(network.ioThreads()).isEqualTo(2);
        assertThat(network.sockets()).isEqualTo(new NetworkSettings.Sockets(5000, 6000, 4096));
        assertThat(List.of(network.connections().max(), network.connections().maxPerIp()))
                .containsExactly(70, 60);
        assertThat(network.requests().maxFrameBytes()).isEqualTo(104_857_600);
        assertThat(List.of(
                        storage.flushSchedulerIntervalMs(),
                        storage.recoveryPointCheckpointIntervalMs(),
                        storage.logStartOffsetCheckpointIntervalMs(),
                        storage.highWatermarkCheckpointIntervalMs(),
                        storage.retentionCheckIntervalMs(),
                        (long) storage.producerIdExpiryCheckIntervalMs()))
                .containsExactly(1001L, 1002L, 1003L, 1004L, 1005L, 1006L);
    }

    @Test
    void formerConstructorsGiveWhatTheReaderGives() {
        Uuid clusterId = new Uuid(17, 4);
        NodeConfig read = NodeConfig.builder()
                .listen("localhost", 0)
                .data(data)
                .newClusterId(clusterId.toString())
                .build();

        assertThat(new NodeSettings(1, Optional.empty(), Optional.of(clusterId)))
                .isEqualTo(read.node());
        assertThat(new Listener("PLAINTEXT", "localhost", 0, SecurityProtocol.PLAINTEXT, Optional.empty()))
                .isEqualTo(read.network().listeners().getFirst());
    }

    @Test
    void formerSettingsOfLoginsReachTheListener() {
        var tokens =
                new TokenSettings(Optional.empty(), new JwtRules(Optional.of("issuer"), List.of(), "sub", 30), 1, 2);
        var former = new SaslSettings(
                List.of(SaslMechanism.named("SCRAM-SHA-512").orElseThrow()),
                Map.of("ann", "secret"),
                Optional.of(tokens),
                Optional.empty(),
                Optional.empty(),
                1000,
                Map.of(SaslMechanism.PLAIN, 5L),
                100);

        var logins = new Security.Sasl(Optional.empty(), former).logins();

        assertThat(logins.mechanisms().getFirst().saslName()).isEqualTo("SCRAM-SHA-512");
        assertThat(logins.plainUsers()).containsEntry("ann", "secret");
        assertThat(logins.tokens().orElseThrow().rules().issuer()).contains("issuer");
        assertThat(logins.maxSessionMs()).containsValue(5L);
        assertThat(former.toString()).doesNotContain("secret");
    }
}
