package io.ottla.broker.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import java.util.List;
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
