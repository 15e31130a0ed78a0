package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.GroupMetadataValue;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * For tests: the classic groups, and a copy that is built only from the encoded log records. After each record, both
 * must have the same stored state. Each test makes its own instance.
 */
final class LoggedGroups {
    private ClassicGroups live = new ClassicGroups();
    private ClassicGroups replayed = new ClassicGroups();

    void apply(GroupEvent event) {
        live.apply(event);
        event.record().ifPresent(record -> {
            GroupMetadataKey key = (GroupMetadataKey) record.key();
            replayed.apply(new GroupEvent.Stored(throughBytes(record)));
            assertThat(remembered(replayed, key.group())).isEqualTo(remembered(live, key.group()));
        });
    }

    /** Checks all groups. Call this after the last event of a decision. Before it, a group may be inconsistent. */
    void checkInvariants() {
        live.all().forEach(GroupInvariants::check);
    }

    ClassicGroups live() {
        return live;
    }

    /** Moves the coordinator: only the state from the log remains. */
    void move() {
        live = replayed;
        replayed = new ClassicGroups();
        for (ClassicGroup group : live.all()) {
            replayed.apply(new GroupEvent.Stored(
                    throughBytes(ClassicGroupRecords.unchanged(group).stored())));
        }
    }

    private static Optional<GroupMetadataValue> remembered(ClassicGroups groups, String groupId) {
        return groups.find(groupId)
                .map(ClassicGroup::stored)
                .map(group -> (GroupMetadataValue) ClassicGroupRecords.unchanged(group)
                        .stored()
                        .value()
                        .orElseThrow()
                        .message());
    }

    static CoordinatorRecord throughBytes(CoordinatorRecord record) {
        if (record.value().isEmpty()) {
            return record;
        }
        GroupMetadataValue value = (GroupMetadataValue) record.value().get().message();
        int version = record.value().get().version();
        ByteBuffer bytes = ByteBuffer.allocate(value.size(version));
        value.write(new WireWriter(bytes), version);
        return CoordinatorRecord.of(
                record.key(), GroupMetadataValue.read(new WireReader(bytes.flip()), version), version);
    }
}
