package greetings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.spring.EmbeddedOttla;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Tests {@code @EmbeddedOttla} with Spring Boot 3, which uses the broker without further configuration. */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@EmbeddedOttla(topics = "greetings")
class GreetingsTest {

    @Autowired
    private Application application;

    @Autowired
    private KafkaTemplate<String, String> template;

    @Test
    void aListenerGetsWhatATemplateSends() throws InterruptedException {
        template.send("greetings", "hello").join();
        assertEquals("hello", application.heard.poll(60, TimeUnit.SECONDS));
    }

    @Test
    void theListenerGoesOnAfterAReset(@Autowired OttlaControl kafka) {
        template.send("greetings", "before").join();
        kafka.group("listeners").awaitCaughtUp();
        kafka.reset();
        application.heard.clear();

        template.send("greetings", "after").join();
        kafka.group("listeners").awaitCaughtUp();
        assertEquals("after", application.heard.poll());
        assertEquals(1, kafka.topic("greetings").records().size());
    }

    @Test
    void bootGetsTheConnectionDetails(@Autowired KafkaConnectionDetails details) {
        assertEquals(
                List.of(System.getProperty("spring.embedded.kafka.brokers")),
                details.getConsumer().getBootstrapServers());
    }

    @SpringBootApplication
    static class Application {
        private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "greetings", groupId = "listeners")
        void hear(String greeting) {
            heard.add(greeting);
        }
    }
}
