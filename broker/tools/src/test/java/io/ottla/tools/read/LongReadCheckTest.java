package io.ottla.tools.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** A long read fails at a topic that was created again, and warns if it could not compare the topic's ids. */
class LongReadCheckTest {
    private static final String TOPIC = "orders";

    private final List<String> warnings = new ArrayList<>();

    private static KafkaFuture<TopicDescription> id(long number) {
        return KafkaFuture.completedFuture(
                new TopicDescription(TOPIC, false, List.of(), Set.of(), new Uuid(7, number)));
    }

    private static KafkaFuture<TopicDescription> failure(KafkaException cause) {
        var response = new KafkaFutureImpl<TopicDescription>();
        response.completeExceptionally(cause);
        return response;
    }

    private static KafkaFuture<TopicDescription> timeout() {
        return failure(new TimeoutException());
    }

    /** Returns a client that describes the topic by these responses in turn, and then repeats the last response. */
    private static Supplier<Admin> responding(List<KafkaFuture<TopicDescription>> responses) {
        Queue<KafkaFuture<TopicDescription>> left = new ArrayDeque<>(responses);
        return () -> (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> method.getName().equals("describeTopics")
                        ? new DescribeTopicsResult(
                                null, Map.of(TOPIC, left.size() > 1 ? left.remove() : left.element())) {}
                        : null);
    }

    private Runnable lastCheckBy(Supplier<Admin> admin) {
        return TopicIds.ofLongRead(admin, List.of(TOPIC), warnings::add, Runnable::run);
    }

    private void assertWarning() {
        assertThat(warnings).singleElement().asString().contains("could not check", TOPIC);
    }

    @Test
    void anUnchangedTopicCausesNoWarning() {
        lastCheckBy(responding(List.of(id(1), id(1)))).run();

        assertThat(warnings).isEmpty();
    }

    @Test
    void aShortReadCausesNoWarning() {
        TopicIds.ofLongRead(responding(List.of(timeout())), List.of(TOPIC), warnings::add, notYetDue -> {})
                .run();

        assertThat(warnings).isEmpty();
    }

    @Test
    void aNewIdFailsTheReadAlthoughTheFirstCheckTimedOut() {
        Runnable lastCheck = lastCheckBy(responding(List.of(timeout(), id(1), id(2))));

        assertThatThrownBy(lastCheck::run).hasMessageContaining("was deleted and created again");
    }

    @Test
    void anIdThatCameLateCausesAWarning() {
        lastCheckBy(responding(List.of(timeout(), id(1)))).run();

        assertWarning();
    }

    @Test
    void aTopicThatWasMissingAtTheFirstCheckCausesAWarning() {
        lastCheckBy(responding(List.of(failure(new UnknownTopicOrPartitionException()), id(2))))
                .run();

        assertWarning();
    }

    @Test
    void aTimeoutOfTheLastCheckCausesAWarning() {
        lastCheckBy(responding(List.of(id(1), timeout()))).run();

        assertWarning();
    }

    @Test
    void aClientThatCannotStartCausesAWarning() {
        Supplier<Admin> failing = () -> {
            throw new KafkaException("the login failed");
        };

        lastCheckBy(failing).run();

        assertWarning();
    }
}
