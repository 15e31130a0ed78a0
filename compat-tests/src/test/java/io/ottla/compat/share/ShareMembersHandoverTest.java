package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ottla and Kafka use one data folder in turn. Each finds the members of a share group, and no group that was deleted. */
@Tag("long")
class ShareMembersHandoverTest {
    private static final String GROUP = "workers";
    private static final String TOPIC = "jobs";

    @Test
    void membersKeepTheirEpochsAndPartitions(@TempDir Path folder) {
        TargetSettings settings = TargetSettings.in(folder)
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("group.share.assignment.interval.ms", "0");
        ShareGroupDescription left = null;
        for (TargetKind kind : List.of(TargetKind.OTTLA, TargetKind.REFERENCE, TargetKind.OTTLA)) {
            try (Target target = kind.create(settings)) {
                target.start();
                try (Admin admin = Clients.admin(target);
                        RawMembers members = new RawMembers(new QueueBroker(target, admin), GROUP)) {
                    if (left == null) {
                        Clients.createTopic(target, TOPIC, 2, Map.of());
                    } else {
                        members.join("stays", TOPIC);
                        assertThat(describe(admin)).isEqualTo(left);
                        assertThat(Clients.get(admin.listGroups().all())).hasSize(1);
                    }
                    work(admin, members);
                    left = describe(admin);
                }
                target.stop();
            }
        }
    }

    private static void work(Admin admin, RawMembers members) {
        members.awaitPartitions(2, "stays", TOPIC);
        members.awaitPartitions(1, "leaves", TOPIC);
        members.heartbeat("leaves", -1);
        members.awaitPartitions(2, "stays", TOPIC);
        Clients.get(admin.alterShareGroupOffsets("deleted", Map.of(new TopicPartition(TOPIC, 0), 0L))
                .all());
        Clients.get(admin.deleteShareGroups(List.of("deleted")).all());
    }

    private static ShareGroupDescription describe(Admin admin) {
        return Clients.get(admin.describeShareGroups(List.of(GROUP)).all()).get(GROUP);
    }
}
