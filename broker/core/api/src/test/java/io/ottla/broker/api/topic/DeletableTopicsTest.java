package io.ottla.broker.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.acl.AclAuthorizer;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.UserGroups;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.ottla.wire.message.DeleteTopicsResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the check of rights in a DeleteTopics request. */
class DeletableTopicsTest {
    private final GivenRights rights = new GivenRights();
    private final DeletableTopics deletable = new DeletableTopics(rights, TopicsImage.EMPTY);

    @BeforeEach
    void deny() {
        rights.deny("secret");
    }

    @Test
    void anInvalidEntryLetsNoDeniedTopicPass() {
        DeleteTopicState byName = new DeleteTopicState().name("secret");
        DeleteTopicState byBoth = new DeleteTopicState().name("secret").topicId(new Uuid(1, 2));

        for (var entries : List.of(List.of(byName, byBoth), List.of(byName, byName), List.of(byBoth, byName, byName))) {
            DeleteTopicsRequest request = new DeleteTopicsRequest().topics(entries);
            var passed =
                    deletable.permit(request, ErrorCode.NONE) instanceof Permit.Partial<DeleteTopicsRequest, ?> part
                            ? part.request()
                            : request;

            assertThat(DeleteTopicsHandler.Targets.of(passed).valid()).isEmpty();
        }
    }

    /** The broker may lag behind a controller that ignores the groups, and so their denials. */
    @Test
    void anUnknownIdOfAClientWithGroupsIsNotForwarded() {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Access member = new AclAuthorizer(new AccessPolicy(Set.of(), false), () -> null)
                .accessOf(
                        new Principal("User", "alice").in(UserGroups.of(List.of("interns"))),
                        new ConnectionInfo(1, "EXT", address, address),
                        ApiKey.DELETE_TOPICS);
        var request = new DeleteTopicsRequest()
                .topics(List.of(new DeleteTopicState().name(null).topicId(new Uuid(1, 2))));

        var permit = new DeletableTopics(member, TopicsImage.EMPTY).permit(request, ErrorCode.NONE);

        assertThat(permit).isInstanceOf(Permit.Partial.class);
        var part = (Permit.Partial<DeleteTopicsRequest, DeleteTopicsResponse>) permit;
        assertThat(part.request().topics()).isEmpty();
        assertThat(part.complete().apply(new DeleteTopicsResponse()).responses())
                .extracting(result -> ErrorCode.forCode(result.errorCode()))
                .containsExactly(ErrorCode.UNKNOWN_TOPIC_ID);
    }

    /** The check takes under a second, and many minutes if it compares each id with each other. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void idsWithEqualHashesCostNoQuadraticTime() {
        List<DeleteTopicState> entries = LongStream.rangeClosed(1, 200_000)
                .mapToObj(number -> new DeleteTopicState().name(null).topicId(new Uuid(1, number << 32 | number)))
                .toList();

        assertThat(deletable.permit(new DeleteTopicsRequest().topics(entries), ErrorCode.NONE))
                .isEqualTo(Permit.whole());
    }
}
