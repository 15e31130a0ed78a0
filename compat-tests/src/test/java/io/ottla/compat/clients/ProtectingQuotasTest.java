package io.ottla.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

/** Tests {@code controller_mutation_rate} and {@code connection_creation_rate}. */
class ProtectingQuotasTest extends OnBothTargets {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** A frame with ApiVersions, version 0. */
    private static final byte[] API_VERSIONS = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0};

    private void limit(String type, String name, String key, Double value) {
        try (Admin admin = Clients.admin(target)) {
            var change = new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(type, name)), List.of(new ClientQuotaAlteration.Op(key, value)));
            Clients.get(admin.alterClientQuotas(List.of(change)).all());
        }
    }

    @Test
    void aClientOverItsMutationRateChangesNoTopic() {
        String client = uniqueTopic("hasty");
        String topic = uniqueTopic("kept");
        Clients.createTopic(target, topic, 1, Map.of());
        Function<Admin, KafkaFuture<Void>> validate = admin -> admin.createTopics(
                        List.of(new NewTopic(client, 2, (short) 1)),
                        new CreateTopicsOptions().validateOnly(true).retryOnQuotaViolation(false))
                .all();
        Function<Admin, KafkaFuture<Void>> grow = admin -> admin.createPartitions(
                        Map.of(topic, NewPartitions.increaseTo(2)),
                        new CreatePartitionsOptions().retryOnQuotaViolation(false))
                .all();
        Function<Admin, KafkaFuture<Void>> delete =
                admin -> admin.deleteTopics(List.of(topic), new DeleteTopicsOptions().retryOnQuotaViolation(false))
                        .all();
        limit("client-id", client, "controller_mutation_rate", 0.001);
        try {
            Await.until(PATIENCE, () -> "a refused topic", () -> throttleMs(client, validate) > 0);
            // Two partitions take 2,000 seconds, of which 11 were saved up.
            assertThat(throttleMs(client, grow)).isBetween(1_900_000, 1_989_001);
            assertThat(throttleMs(client, delete)).isBetween(1_900_000, 1_989_001);
            assertThat(throttleMs("another", grow)).isZero();
        } finally {
            limit("client-id", client, "controller_mutation_rate", null);
        }
        Await.until(PATIENCE, () -> "the deletion", () -> throttleMs(client, delete) == 0);
    }

    /** Makes a call on a new connection. Returns 0 if it succeeds. */
    private int throttleMs(String client, Function<Admin, KafkaFuture<Void>> call) {
        try (Admin admin =
                Admin.create(Map.<String, Object>of("bootstrap.servers", target.bootstrap(), "client.id", client))) {
            call.apply(admin).toCompletionStage().toCompletableFuture().join();
            return 0;
        } catch (CompletionException e) {
            if (e.getCause() instanceof ThrottlingQuotaExceededException refused) {
                return refused.throttleTimeMs();
            }
            throw e;
        }
    }

    @Test
    void anAddressOverItsConnectionRateIsNotServed() {
        String address = "127.0.0.77";
        limit("ip", address, "connection_creation_rate", 1.0);
        try {
            assertThat(servesAll(10, address)).isTrue();
            Await.until(PATIENCE, () -> "a refused connection", () -> !servesAll(10, address));
            assertThat(servesAll(10, "127.0.0.78")).isTrue();
        } finally {
            limit("ip", address, "connection_creation_rate", null);
        }
        Await.until(PATIENCE, () -> "the end of the quota", () -> servesAll(20, address));
    }

    private boolean servesAll(int connections, String from) {
        return IntStream.range(0, connections).allMatch(any -> serves(from));
    }

    private boolean serves(String from) {
        try (Socket socket =
                new Socket(target.settings().host(), target.settings().port(), InetAddress.getByName(from), 0)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(API_VERSIONS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
