package shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

/** The project's Mockito may be older than the JDK that runs the tests. */
class MockTest {
    @Test
    void aClassCanBeMocked() {
        assertThat(Mockito.mock(NewTopic.class).name()).isNull();
    }
}
