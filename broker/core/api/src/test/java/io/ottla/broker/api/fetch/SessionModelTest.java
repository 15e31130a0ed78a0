package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A session, whose idle partitions sleep, tells its client all that a read of every partition finds. The shards take
 * their turns in a random order, so changes fall between all steps of a fetch.
 */
class SessionModelTest {
    private static final int STEPS = 400;

    @Test
    @Seeded(100)
    void aSessionMissesNoChange(Seeds seeds) {
        seeds.forEach(seed -> {
            Run run = new Run(new Random(seed));
            for (int step = 0; step < STEPS; step++) {
                run.step();
            }
            run.end();
        });
    }

    private static final class Run {
        private final Random random;
        private final SimulatedBroker broker;
        private final Requests requests;
        private final List<Partition> partitions = new ArrayList<>();
        private final List<SessionClient> consumers = new ArrayList<>();
        private final List<SessionClient> clients = new ArrayList<>();
        private final int batchBytes;

        Run(Random random) {
            this.random = random;
            broker = SimulatedBroker.start(1 + random.nextInt(3));
            ReplicatedTopic replicated = new ReplicatedTopic(broker, 1, 1, 2);
            requests = replicated.requests;
            batchBytes = Records.batch(broker.nowMs(), "a").sizeInBytes();
            partitions.add(replicated.partition());
            broker.createTopic("topic", 5);
            broker.createTopic("delayed", 1, "ottla.delivery.delay.ms", "40");
            partitions.add(broker.partition("delayed", 0));
            assertThat(partitions.getLast().settings().deliveryDelayMs()).isPositive();
            for (int index = 0; index < 5; index++) {
                partitions.add(broker.partition("topic", index));
            }
            for (int index = 0; index < 3; index++) {
                SessionClient consumer = new SessionClient(requests, SessionClient.CONSUMER);
                partitions.forEach(partition -> consumer.seek(partition, 0));
                consumers.add(consumer);
            }
            clients.addAll(consumers);
            clients.add(new SessionClient(requests, ReplicatedTopic.TWO));
            clients.getLast().seek(replicated.partition(), 0);
        }

        void step() {
            int choice = random.nextInt(100);
            Partition partition = any(partitions);
            if (choice < 45) {
                any(broker.shards.all()).turn(broker.nowMs(), broker.nowMs());
            } else if (choice < 75) {
                goOn(any(clients));
            } else if (choice < 87) {
                append(partition);
            } else if (choice < 89) {
                deleteRecords(partition);
            } else if (choice < 91) {
                broker.electWithoutSettling(
                        partition.topicId(), partition.name().partition(), SimulatedBroker.NODE_ID);
            } else if (choice < 93) {
                broker.advance(random.nextInt(SessionClient.WAIT_MS));
            } else if (choice < 99) {
                broker.settle();
                clients.stream().filter(SessionClient::isWaiting).forEach(SessionClient::assertWaitsWithReason);
            } else if (random.nextInt(4) == 0) {
                catchUp();
            }
        }

        private void goOn(SessionClient client) {
            if (client.isWaiting()) {
                return;
            }
            client.receive();
            if (consumers.contains(client)) {
                Partition partition = any(partitions);
                switch (random.nextInt(20)) {
                    case 0 -> client.forget(partition);
                    case 1, 2 -> client.seek(partition, random.nextLong(partition.highWatermark() + 1));
                    case 3 -> client.startOver();
                    default -> {}
                }
                client.minBytes = random.nextInt(4) == 0 ? 3 * batchBytes : 1;
                client.maxBytes = client.minBytes == 1 && random.nextInt(4) == 0 ? batchBytes : 1 << 20;
            }
            client.send();
        }

        private void append(Partition to) {
            var batch = Records.batch(broker.nowMs(), "a");
            broker.send(
                    requests.produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(1, to.name().topic(), to.name().partition(), batch));
        }

        private void deleteRecords(Partition partition) {
            ShardWiring wiring = broker.service.partitions().wiringOf(partition.name());
            wiring.shard().send(turn -> {
                long readable =
                        Math.min(partition.highWatermark(), partition.log().heldOffset());
                partition.log().advanceLogStartOffset(readable);
                wiring.burst().touch(partition, turn);
            });
        }

        /** Lets all clients fetch until their answers stay empty. */
        private void catchUp() {
            for (int quietRounds = 0; quietRounds < 2; ) {
                boolean isQuiet = true;
                for (SessionClient client : clients) {
                    if (!client.isWaiting()) {
                        isQuiet &= client.receive().isEmpty();
                        client.maxBytes = 1 << 20;
                        client.send();
                    }
                }
                broker.settle();
                broker.advance(SessionClient.WAIT_MS);
                quietRounds = isQuiet ? quietRounds + 1 : 0;
            }
            clients.forEach(SessionClient::receive);
            clients.forEach(SessionClient::assertKnowsAll);
        }

        void end() {
            catchUp();
            clients.forEach(SessionClient::close);
            for (Shard shard : broker.shards.all()) {
                var waits = broker.service.partitions().wiringOf(shard).waits();
                assertThat(waits.alarms().size())
                        .as("alarms of closed sessions")
                        .isZero();
                assertThat(waits.size()).isZero();
            }
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }
    }
}
