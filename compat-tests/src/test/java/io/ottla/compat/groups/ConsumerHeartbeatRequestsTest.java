package io.ottla.compat.groups;

import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.groups.RawGroups.RawMember;
import io.ottla.testkit.Await;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.junit.jupiter.api.Test;

/**
 * Sends ConsumerGroupHeartbeat requests, valid and invalid, of members that join, stay and leave.
 * {@code 0: NONE, 1: INVALID_REQUEST} stands for the expected errors in versions 0 and 1 of the request.
 */
class ConsumerHeartbeatRequestsTest extends GroupRequestsTest {
    private static final int LEAVE = -1;
    private static final int LEAVE_TEMPORARILY = -2;

    private ConsumerGroupHeartbeatRequestData first(String group, String member) {
        return RawGroups.firstHeartbeat(group, member, topic);
    }

    private void expect(String errorsByVersion, Supplier<ConsumerGroupHeartbeatRequestData> request) {
        expect(CONSUMER_GROUP_HEARTBEAT, errorsByVersion, v -> request.get());
    }

    @Test
    void joining() {
        expect("0-1: NONE", () -> first(noGroup(), "member"));
    }

    /** Since version 1, members choose their own id. */
    @Test
    void joiningWithoutAMemberId() {
        expect("0: NONE, 1: INVALID_REQUEST", () -> first(noGroup(), ""));
    }

    @Test
    void joiningWithoutAGroupId() {
        expect("0-1: INVALID_REQUEST", () -> first("", "member"));
        expect("0-1: INVALID_REQUEST", () -> first(" ", "member"));
    }

    @Test
    void joiningWithoutARequiredField() {
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setRebalanceTimeoutMs(-1));
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setTopicPartitions(null));
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setSubscribedTopicNames(null));
    }

    @Test
    void joiningWithOwnedPartitions() {
        TopicPartitions owned =
                new TopicPartitions().setTopicId(Uuid.randomUuid()).setPartitions(List.of(0));
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setTopicPartitions(List.of(owned)));
    }

    @Test
    void joiningWithEmptyNames() {
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setInstanceId(""));
        expect("0-1: INVALID_REQUEST", () -> first(noGroup(), "member").setRackId(""));
        expect("0-1: UNSUPPORTED_ASSIGNOR", () -> first(noGroup(), "member").setServerAssignor(""));
    }

    @Test
    void joiningWithAnUnknownAssignor() {
        expect("0-1: UNSUPPORTED_ASSIGNOR", () -> first(noGroup(), "member").setServerAssignor("no-such"));
    }

    @Test
    void joiningWithRegularExpressions() {
        expect(
                "1: INVALID_REGULAR_EXPRESSION",
                () -> first(noGroup(), "member").setSubscribedTopicNames(null).setSubscribedTopicRegex("(unclosed"));
        expect(
                "1: INVALID_REGULAR_EXPRESSION",
                () -> first(noGroup(), "member").setSubscribedTopicRegex("back(reference)\\1"));
        expect(
                "1: NONE",
                () -> first(noGroup(), "member").setSubscribedTopicNames(null).setSubscribedTopicRegex("requested-.*"));
    }

    @Test
    void repeatingAHeartbeat() {
        expect("0-1: NONE", () -> {
            RawMember member = consumerMember();
            groups.ask(CONSUMER_GROUP_HEARTBEAT, 1, next(member));
            return next(member);
        });
    }

    @Test
    void joiningAsAnExistingMember() {
        expect("0-1: NONE", () -> {
            RawMember member = consumerMember();
            return first(member.group(), member.id());
        });
    }

    @Test
    void heartbeatOfAnUnknownMember() {
        expect(
                "0-1: UNKNOWN_MEMBER_ID",
                () -> next(new RawMember(consumerMember().group(), "made-up", 1)));
        expect("0-1: GROUP_ID_NOT_FOUND", () -> next(new RawMember(noGroup(), "made-up", 1)));
    }

    @Test
    void heartbeatOfALaterEpoch() {
        expect("0-1: FENCED_MEMBER_EPOCH", () -> {
            RawMember member = consumerMember();
            return next(with(member, member.epoch() + 1));
        });
    }

    /**
     * If an answer was lost, the member does not know its new epoch. It may then send the previous epoch, together with
     * a list of its partitions.
     */
    @Test
    void heartbeatOfThePreviousEpoch() {
        expect("0-1: FENCED_MEMBER_EPOCH", () -> next(memberInThePreviousEpoch()));
        expect("0-1: NONE", () -> next(memberInThePreviousEpoch()).setTopicPartitions(List.of()));
    }

    /** A member that missed the answer never took its partitions, so it has no revocation to report later. */
    @Test
    void heartbeatOfThePreviousEpochGivesPartitionsUp() {
        RawMember late = memberInThePreviousEpoch();
        int epoch = answerTo(
                        next(late).setSubscribedTopicNames(List.of("another")).setTopicPartitions(List.of()))
                .memberEpoch();

        Await.until(Group.SOON, () -> "partitions for the next member", () -> {
            var assignment = answerTo(first(late.group(), "next")).assignment();
            return assignment != null && !assignment.topicPartitions().isEmpty();
        });

        assertThat(answerTo(next(with(late, epoch))).errorCode()).isZero();
    }

    @Test
    void heartbeatOfAnOlderEpoch() {
        expect("0-1: FENCED_MEMBER_EPOCH", () -> {
            RawMember member = memberInThePreviousEpoch();
            return next(with(member, member.epoch() - 1)).setTopicPartitions(List.of());
        });
    }

    @Test
    void heartbeatOfAnInvalidEpoch() {
        expect("0-1: INVALID_REQUEST", () -> next(with(consumerMember(), -3)));
    }

    @Test
    void joiningWithAnInstanceIdInUse() {
        expect(
                "0-1: UNRELEASED_INSTANCE_ID",
                () -> first(staticConsumerMember().group(), "newer").setInstanceId("instance"));
    }

    @Test
    void heartbeatWithAnotherInstanceId() {
        expect(
                "0-1: FENCED_INSTANCE_ID",
                () -> next(new RawMember(staticConsumerMember().group(), "older", 1))
                        .setInstanceId("instance"));
        expect("0-1: UNKNOWN_MEMBER_ID", () -> next(staticConsumerMember()).setInstanceId("another"));
    }

    @Test
    void leaving() {
        expect("0-1: NONE", () -> next(with(consumerMember(), LEAVE)));
        expect(
                "0-1: UNKNOWN_MEMBER_ID",
                () -> next(new RawMember(consumerMember().group(), "made-up", LEAVE)));
        expect("0-1: GROUP_ID_NOT_FOUND", () -> next(new RawMember(noGroup(), "made-up", LEAVE)));
    }

    @Test
    void leavingTemporarily() {
        expect("0-1: INVALID_REQUEST", () -> next(with(consumerMember(), LEAVE_TEMPORARILY)));
        expect(
                "0-1: NONE",
                () -> next(with(staticConsumerMember(), LEAVE_TEMPORARILY)).setInstanceId("instance"));
        expect(
                "0-1: UNKNOWN_MEMBER_ID",
                () -> next(with(staticConsumerMember(), LEAVE_TEMPORARILY)).setInstanceId("another"));
    }

    /** A classic group of consumers becomes a consumer group when a member joins with the consumer protocol. */
    @Test
    void joiningAClassicGroup() {
        expect("0-1: NONE", () -> first(classicMember().group(), "member"));
        expect(
                "0-1: GROUP_ID_NOT_FOUND",
                () -> next(new RawMember(classicMember().group(), "made-up", 1)));
    }
}
