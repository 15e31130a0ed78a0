package io.ottla.broker.coordinator.group.classic.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.OffsetChecks;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the coordinator reads the subscriptions and assignments of consumers. */
class SubscribedTopicsTest {

    private static ClassicGroup group(String protocolType, ByteBuffer... metadataOfMembers) {
        Roster roster = Roster.EMPTY;
        for (ByteBuffer metadata : metadataOfMembers) {
            roster = roster.with(ClassicMember.idle(
                    new ClassicMember.Identity("m" + roster.size(), Optional.empty(), "c", "/h"),
                    new ClassicMember.Timeouts(1, 1),
                    List.of(new MemberProtocol("range", metadata)),
                    MemberBytes.EMPTY));
        }
        Generation generation = new Generation(1, Optional.of(protocolType), Optional.of("range"), Optional.of("m0"));
        ClassicGroup.Standing stable = new ClassicGroup.Standing(ClassicState.STABLE, OptionalLong.empty());
        return new ClassicGroup(
                "g",
                stable,
                generation,
                roster,
                JoinProgress.NONE,
                ConsumerMetadata.subscribedTopics(generation, roster));
    }

    @Test
    void topicsOfAllMembersAreReadInAnyVersion() {
        ConsumerProtocolSubscription rich = new ConsumerProtocolSubscription()
                .topics(List.of("b", "c"))
                .generationId(7)
                .rackId("r");
        ClassicGroup group = group(
                "consumer", TestSubscription.of(List.of("a")), TestSubscription.written(rich, 3), newer(List.of("z")));
        assertThat(group.subscribedTopics()).contains(Set.of("a", "b", "c", "z"));
        assertThat(ConsumerMetadata.subscription(group.member("m1").metadata("range"))
                        .orElseThrow())
                .isEqualTo(rich);
    }

    /** A subscription of a future version. Its first fields are those of version 0. */
    private static ByteBuffer newer(List<String> topics) {
        ByteBuffer known = TestSubscription.of(topics);
        ByteBuffer newer = ByteBuffer.allocate(known.remaining() + 16);
        newer.put(known).rewind();
        return newer.putShort(0, (short) 9);
    }

    /**
     * The unreadable subscriptions, in this order: no bytes, half a version, version -1, more topics than bytes, and a
     * topic name that is cut off.
     */
    @Test
    void anUnreadableSubscriptionMayIncludeAnyTopic() {
        for (ByteBuffer bad : List.of(
                ByteBuffer.allocate(0),
                ByteBuffer.allocate(1),
                ByteBuffer.wrap(new byte[] {-1, -1, 0, 0, 0, 0}),
                ByteBuffer.wrap(new byte[] {0, 0, 127, 127, 127, 127}),
                ByteBuffer.wrap(new byte[] {0, 0, 0, 0, 0, 1, 0, 9}))) {
            ClassicGroup group = group("consumer", TestSubscription.of(List.of("a")), bad);
            assertThat(group.subscribedTopics()).isEmpty();
            assertThat(group.isSubscribedTo("anything")).isTrue();
            assertThat(OffsetChecks.expiry(group)).isEqualTo(new OffsetExpiry.Never());
        }
    }

    @Test
    void connectGroupsHaveNoSubscribedTopics() {
        ClassicGroup group = group("connect", TestSubscription.of(List.of("a")));
        assertThat(group.subscribedTopics()).isEmpty();
        assertThat(group.isSubscribedTo("a")).isFalse();
    }

    @Test
    void onlyTheVersionOfAMalformedAssignmentIsRead() {
        assertThat(ConsumerMetadata.assignment(ByteBuffer.wrap(new byte[] {0, 1, 9})))
                .isEmpty();
        assertThat(ConsumerMetadata.version(ByteBuffer.wrap(new byte[] {0, 3, 9})))
                .contains((short) 3);
        assertThat(ConsumerMetadata.version(ByteBuffer.wrap(new byte[] {0}))).isEmpty();
    }
}
