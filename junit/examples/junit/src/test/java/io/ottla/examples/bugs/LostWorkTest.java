package io.ottla.examples.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.ClientProperties;
import io.ottla.junit.OttlaTest;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A packer loses its partitions in a rebalance, while an order waits in its memory. */
@Timeout(60)
@OttlaTest(topics = "orders:1")
class LostWorkTest {
    private OttlaControl kafka;
    private Producer<String, String> shop;
    private Consumer<String, String> consumer;

    @BeforeEach
    void connect(
            OttlaControl kafka,
            Producer<String, String> shop,
            @ClientProperties({"group.id=packers", "enable.auto.commit=false", "heartbeat.interval.ms=100"})
                    Consumer<String, String> consumer) {
        this.kafka = kafka;
        this.shop = shop;
        this.consumer = consumer;
        kafka.reset();
    }

    @Test
    void theBuggyPackerLosesAnOrder() throws Exception {
        assertThat(packedAfterARebalance(Packer.Commit.WHEN_COLLECTED)).containsExactly("plums");
    }

    @Test
    void theMendedPackerPacksAll() throws Exception {
        assertThat(packedAfterARebalance(Packer.Commit.WHEN_PACKED)).containsExactly("pears", "plums");
    }

    private List<String> packedAfterARebalance(Packer.Commit commit) throws Exception {
        Packer packer = new Packer(consumer, commit);
        order("pears", packer);

        int generation = consumer.groupMetadata().generationId();
        kafka.group("packers").expireMembers();
        while (consumer.groupMetadata().generationId() <= generation) {
            packer.collect();
        }

        order("plums", packer);
        List<String> packed = packer.pack();
        // Both packers end without a lag, so no dashboard would show the loss.
        kafka.group("packers").awaitCaughtUp();
        return packed;
    }

    private void order(String article, Packer packer) throws Exception {
        shop.send(new ProducerRecord<>("orders", article)).get();
        List<String> waiting = List.of();
        while (!waiting.contains(article)) {
            waiting = packer.collect();
        }
    }
}
