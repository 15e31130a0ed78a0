package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;

/**
 * A faulty network card, which flips bits in requests and responses after TCP has checked them. {@code -Dottla.seed}
 * chooses the bits, but the timing of the brokers decides which messages they hit. For use by several threads.
 */
final class BitFlips implements Firewall.Noise {
    private static final Duration FAULTY_FOR = Duration.ofSeconds(30);
    private static final int ONE_PACKET_IN = 4;

    /** A fetch response has its offsets and the header of its first batch in these first bytes. No CRC covers them. */
    private static final int FIELD_BYTES = 100;

    /** A frame whose size has grown only stalls its connection until a timeout, and so keeps other flips from happening. */
    private static final int SIZE_BYTES = 4;

    private final Random random = new Random(Long.getLong("ottla.seed", 1));

    /** Gives replication a listener of its own behind a firewall, so that the bytes of clients stay intact. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        for (int id = 1; id <= 3; id++) {
            TargetSettings node = nodes.node(id).settings();
            Firewall firewall = new Firewall(node.host());
            nodes.add(firewall);
            int port = FreePorts.pick();
            String bound = node.properties().get("listeners") + ",REPLICATION://" + node.host() + ":" + port;
            String advertised =
                    node.properties().get("advertised.listeners") + ",REPLICATION://" + firewall.open(0, port);
            nodes.configure(
                    id,
                    node.with("listeners", bound)
                            .with("advertised.listeners", advertised)
                            .with("inter.broker.listener.name", "REPLICATION")
                            .with(
                                    "listener.security.protocol.map",
                                    "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,REPLICATION:PLAINTEXT"));
        }
        return true;
    }

    /** Returns the time until writes go on after the fault. Then each node leads, so that the others follow its log. */
    static Optional<Duration> inReplication(ThreeNodes nodes) throws IOException, InterruptedException {
        List<Firewall> firewalls = List.of(nodes.firewall(1), nodes.firewall(2), nodes.firewall(3));
        BitFlips flips = new BitFlips();
        firewalls.forEach(firewall -> firewall.disturb(flips));
        long sinceNanos = System.nanoTime();
        while (System.nanoTime() - sinceNanos < FAULTY_FOR.toNanos()) {
            nodes.numbers().tryToWrite();
        }
        firewalls.forEach(firewall -> firewall.disturb(Firewall.Noise.NONE));
        Optional<Duration> pause = nodes.numbers().timeToWrite();

        for (List<Integer> replicas : List.of(List.of(2, 3, 1), List.of(3, 1, 2), List.of(1, 2, 3))) {
            nodes.awaitInSync();
            for (TopicPartition partition : Numbers.PARTITIONS) {
                nodes.letLead(partition, replicas);
            }
            nodes.patience()
                    .await("a write", () -> nodes.numbers().timeToWrite().isPresent());
        }
        nodes.operator().findsOnly("responses-refused");
        // The finding would last for ten minutes, but the exchange of a network card ends it too.
        for (int id = 1; id <= 3 && nodes.operator().isPresent(); id++) {
            nodes.stop(id);
            nodes.start(id);
            nodes.awaitInSync();
        }
        return pause;
    }

    @Override
    public void change(byte[] bytes, int count) {
        if (count > SIZE_BYTES && random.nextInt(ONE_PACKET_IN) == 0) {
            int end = random.nextBoolean() ? count : Math.min(count, FIELD_BYTES);
            bytes[random.nextInt(SIZE_BYTES, end)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        }
    }
}
