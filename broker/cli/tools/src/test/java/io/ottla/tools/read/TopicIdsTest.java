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

/** A read fails at a topic that was created again, and warns if it could not compare the topic's ids. */
class TopicIdsTest {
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

    /** Returns a client that describes the topic by these responses in turn. */
    private static Admin responding(List<KafkaFuture<TopicDescription>> responses) {
        Queue<KafkaFuture<TopicDescription>> left = new ArrayDeque<>(responses);
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (_, _, _) -> new DescribeTopicsResult(null, Map.of(TOPIC, left.remove())) {});
    }

    private void read(List<KafkaFuture<TopicDescription>> responses) {
        Admin admin = responding(responses);
        new TopicIds(admin, new Cluster(admin).ids(List.of(TOPIC)), warnings::add).checkAtEnd();
    }

    @Test
    void anUnchangedTopicCausesNoWarning() {
        read(List.of(id(1), id(1)));

        assertThat(warnings).isEmpty();
    }

    @Test
    void aNewIdFailsTheRead() {
        assertThatThrownBy(() -> read(List.of(id(1), id(2)))).hasMessageContaining("was deleted and created again");
    }

    @Test
    void aBrokerThatLearnsOfANewTopicLateCausesNoWarning() {
        read(List.of(failure(new UnknownTopicOrPartitionException()), id(1), id(1)));

        assertThat(warnings).isEmpty();
    }

    @Test
    void aTimeoutOfTheLastCheckCausesAWarning() {
        read(List.of(id(1), failure(new TimeoutException())));

        assertThat(warnings).singleElement().asString().contains("could not check", TOPIC);
    }
}
