package io.ottla.compat.groups;

import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;

import io.ottla.compat.groups.RawGroups.RawMember;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.junit.jupiter.api.Test;

/**
 * Tests the errors of JoinGroup requests to classic groups and consumer groups. {@code 0-3: NONE} means no error in
 * versions 0 to 3.
 */
class JoinRequestsTest extends GroupRequestsTest {
    private JoinGroupRequestData join(String group, String member) {
        return RawGroups.join(group, member, topic);
    }

    @Test
    void joiningWithoutAMemberId() {
        expect(JOIN_GROUP, "0-3: NONE, 4-9: MEMBER_ID_REQUIRED", v -> join(noGroup(), ""));
    }

    @Test
    void joiningWithAnUnknownMemberId() {
        expect(JOIN_GROUP, "0-9: UNKNOWN_MEMBER_ID", v -> join(noGroup(), "made-up"));
        expect(JOIN_GROUP, "0-9: UNKNOWN_MEMBER_ID", v -> join(classicMember().group(), "made-up"));
    }

    @Test
    void joiningAsANewStaticMember() {
        expect(JOIN_GROUP, "5-9: NONE", v -> join(noGroup(), "").setGroupInstanceId("instance"));
    }

    @Test
    void joiningWithAnInstanceOfAnotherMember() {
        expect(
                JOIN_GROUP,
                "5-9: FENCED_INSTANCE_ID",
                v -> join(staticClassicMember().group(), "made-up").setGroupInstanceId("instance"));
    }

    @Test
    void joiningWithUnknownInstanceAndMemberIds() {
        expect(
                JOIN_GROUP,
                "5-9: UNKNOWN_MEMBER_ID",
                v -> join(staticClassicMember().group(), "made-up").setGroupInstanceId("another"));
    }

    @Test
    void joiningWithAnEmptyGroupId() {
        expect(JOIN_GROUP, "0-9: INVALID_GROUP_ID", v -> join("", ""));
    }

    @Test
    void joiningWithASessionTimeoutOutOfRange() {
        expect(
                JOIN_GROUP,
                "0-9: INVALID_SESSION_TIMEOUT",
                v -> join(noGroup(), "").setSessionTimeoutMs(499));
        expect(
                JOIN_GROUP,
                "0-9: INVALID_SESSION_TIMEOUT",
                v -> join(noGroup(), "").setSessionTimeoutMs(1_800_001));
        expect(
                JOIN_GROUP,
                "0-9: INVALID_SESSION_TIMEOUT",
                v -> join(noGroup(), "").setSessionTimeoutMs(-1));
    }

    @Test
    void joiningWithoutAProtocol() {
        expect(
                JOIN_GROUP,
                "0-9: INCONSISTENT_GROUP_PROTOCOL",
                v -> join(noGroup(), "").setProtocols(new JoinGroupRequestProtocolCollection()));
    }

    @Test
    void joiningWithoutAProtocolType() {
        expect(
                JOIN_GROUP,
                "0-9: INCONSISTENT_GROUP_PROTOCOL",
                v -> join(noGroup(), "").setProtocolType(""));
    }

    @Test
    void joiningWithAnotherProtocolType() {
        expect(
                JOIN_GROUP,
                "0-9: INCONSISTENT_GROUP_PROTOCOL",
                v -> join(classicMember().group(), "").setProtocolType("connect"));
    }

    @Test
    void joiningWithoutACommonProtocol() {
        expect(
                JOIN_GROUP,
                "0-9: INCONSISTENT_GROUP_PROTOCOL",
                v -> join(classicMember().group(), "")
                        .setProtocols(RawGroups.protocols("other", RawGroups.subscription(topic))));
    }

    /** In a classic group, the broker does not read the metadata of the members' protocols. */
    @Test
    void joiningWithInvalidProtocolMetadata() {
        byte[] garbage = {1, 2, 3};
        expect(
                JOIN_GROUP,
                "0-3: NONE, 4-9: MEMBER_ID_REQUIRED",
                v -> join(noGroup(), "").setProtocols(RawGroups.protocols("range", garbage)));
    }

    @Test
    void joiningAConsumerGroupWithInvalidProtocolMetadata() {
        byte[] garbage = {1, 2, 3};
        expect(
                JOIN_GROUP,
                "0-3: INCONSISTENT_GROUP_PROTOCOL, 4-9: MEMBER_ID_REQUIRED",
                v -> join(consumerMember().group(), "").setProtocols(RawGroups.protocols("range", garbage)));
    }

    @Test
    void joiningAConsumerGroupWithAnotherProtocolType() {
        expect(
                JOIN_GROUP,
                "0-9: INCONSISTENT_GROUP_PROTOCOL",
                v -> join(consumerMember().group(), "").setProtocolType("connect"));
    }

    /** A consumer group accepts unknown member ids, since clients choose the ids in the consumer protocol. */
    @Test
    void joiningAConsumerGroupWithAnUnknownMemberId() {
        expect(JOIN_GROUP, "0-9: NONE", v -> join(consumerMember().group(), "made-up"));
    }

    @Test
    void joiningAsAnExistingMember() {
        expect(JOIN_GROUP, "0-9: NONE", v -> {
            RawMember member = classicMember();
            return join(member.group(), member.id());
        });
    }
}
