package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.quota.QuotaProbe.Subject;
import io.ottla.controller.image.ClientQuotaKey;
import java.util.stream.IntStream;
import javax.management.JMException;
import org.junit.jupiter.api.Test;

/** The values and the lifetime of the beans for quotas. {@code SameQuotaBeansTest} compares their names with Kafka's. */
class QuotaBeansTest {
    private static final String ALL = "kafka.server:*";
    private static final String SHOP = "kafka.server:type=Produce,user=ann,client-id=shop";

    private final ShownBeans shown = new ShownBeans();
    private final QuotaBeans beans = new QuotaBeans(shown.registry, 3);

    private void produce(String user, String clientId, long bytes, int throttleTimeMs) {
        beans.used(new Subject(ClientQuotaKey.PRODUCER_BYTE_RATE, user, clientId), bytes, throttleTimeMs);
    }

    @Test
    void theThrottleTimeIsTheAverageOfTheThrottledRequests() throws JMException {
        produce("ann", "shop", 1_000, 0);
        assertThat(shown.read(SHOP, "throttle-time")).isEqualTo(Double.NaN);

        produce("ann", "shop", 1_000, 100);
        produce("ann", "shop", 1_000, 300);
        assertThat(shown.read(SHOP, "throttle-time")).isEqualTo(200.0);
        assertThat(shown.read(SHOP, "byte-rate")).isEqualTo(100.0);
    }

    @Test
    void theRequestTimeIsInPercentOfAThread() throws JMException {
        beans.used(new Subject(ClientQuotaKey.REQUEST_PERCENTAGE, "ann", ""), 3_000_000_000L, 0);

        assertThat(shown.read("kafka.server:type=Request,user=ann", "request-time"))
                .isEqualTo(10.0);
    }

    @Test
    void tokensGrowBackToTheirLimit() throws JMException {
        String name = "kafka.server:type=ControllerMutation,client-id=admin";
        Subject admin = new Subject(ClientQuotaKey.CONTROLLER_MUTATION_RATE, "", "admin");
        beans.used(admin, 30, 0);
        beans.left(admin, -8, 2, 22);

        shown.passSeconds(5);
        assertThat(shown.read(name, "tokens")).isEqualTo(2.0);
        shown.passSeconds(60);
        assertThat(shown.read(name, "tokens")).isEqualTo(22.0);
    }

    @Test
    void aClientIdCannotAddKeysOrPatternsToAName() throws JMException {
        produce("CN=a b,O=*", "x,user=root*", 1, 0);
        produce("", "x".repeat(256), 1, 0);

        assertThat(shown.names(ALL))
                .containsExactly("kafka.server:type=Produce,user=CN%3Da%20b%2CO%3D%2A,client-id=\"x,user=root\\*\"");
    }

    @Test
    void aBeanExpiresAnHourAfterItsLastUseAndComesBack() throws JMException {
        produce("ann", "shop", 1, 0);
        shown.passSeconds(3_590);
        produce("ann", "shop", 1, 0);
        shown.passSeconds(3_590);
        assertThat(shown.names(ALL)).containsExactly(SHOP);

        shown.passSeconds(20);
        assertThat(shown.names(ALL)).isEmpty();
        produce("ann", "shop", 1, 0);
        assertThat(shown.names(ALL)).containsExactly(SHOP);
    }

    @Test
    void inventedIdsGetFewBeansAndSoonMakeRoom() throws JMException {
        IntStream.range(0, 1_000).forEach(index -> produce("eve", "id-" + index, 1, 0));
        assertThat(shown.names(ALL)).hasSize(3);

        for (int seconds = 0; seconds < 90; seconds += 10) {
            produce("ann", "shop", 1, 0);
            shown.passSeconds(10);
        }
        assertThat(shown.names(ALL)).containsExactly(SHOP);
    }
}
