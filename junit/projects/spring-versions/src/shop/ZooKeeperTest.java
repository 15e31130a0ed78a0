package shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** The attributes and methods of Spring Boot 3.1, whose broker is a class and uses ZooKeeper. */
@EmbeddedKafka(zookeeperPort = 0, zkConnectionTimeout = 60_000, zkSessionTimeout = 60_000)
class ZooKeeperTest {
    @Test
    void theBrokerServesAfterARestart(EmbeddedKafkaBroker broker) throws Exception {
        broker.bounce(broker.getBrokerAddress(0));
        broker.restart(0);
        broker.adminTimeout(60).addTopics(new NewTopic("orders", 1, (short) 1));
        assertThat(broker.getTopics()).containsExactly("orders");
    }
}
