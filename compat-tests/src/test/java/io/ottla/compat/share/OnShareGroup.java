package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Base of the tests of a share group's coordinator. The group and its topic have the same name. */
abstract class OnShareGroup extends OnQueueBroker {
    RawMembers members;
    Admin admin;
    String name;

    @BeforeEach
    void connect() {
        admin = broker.admin();
        name = queue.name;
        members = new RawMembers(broker, name);
    }

    @AfterEach
    void disconnect() {
        members.close();
    }

    ShareGroupDescription describe() {
        return Clients.get(admin.describeShareGroups(List.of(name)).all()).get(name);
    }

    /** The start offsets of all partitions of the group that have one. */
    Map<TopicPartition, SharePartitionOffsetInfo> offsets() {
        var offsets =
                new HashMap<>(Clients.get(admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(name)));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    static void assertFails(KafkaFuture<?> call, Errors error) {
        assertThatThrownBy(() -> Clients.get(call))
                .isInstanceOf(error.exception().getClass());
    }
}
