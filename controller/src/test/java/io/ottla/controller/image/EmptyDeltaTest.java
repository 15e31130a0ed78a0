package io.ottla.controller.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ClientQuotaRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.NoOpRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Listeners skip an {@link ImageDelta} that is empty, so each kind of change must count. */
final class EmptyDeltaTest {

    static List<ApiMessage> changes() {
        return List.of(
                new TopicRecord().name("t").topicId(new Uuid(1, 1)),
                new RegisterBrokerRecord().brokerId(1),
                new ConfigRecord()
                        .resourceType((byte) 2)
                        .resourceName("t")
                        .name("k")
                        .value("v"),
                new FeatureLevelRecord().name("group.version").featureLevel((short) 1),
                new ClientQuotaRecord()
                        .entity(List.of(new ClientQuotaRecord.EntityData()
                                .entityType("user")
                                .entityName("u")))
                        .key("producer_byte_rate")
                        .value(1),
                new UserScramCredentialRecord().name("u").mechanism((byte) 1));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeIsNotEmpty(ApiMessage change) {
        assertThat(deltaOf(change).isEmpty()).isFalse();
    }

    @Test
    void theRecordOfAnIdleControllerIsEmpty() {
        assertThat(deltaOf(new NoOpRecord()).isEmpty()).isTrue();
    }

    private static ImageDelta deltaOf(ApiMessage record) {
        ClusterImage before = ClusterImage.empty("c");
        ImageBuilder builder = new ImageBuilder(before);
        builder.apply(record);
        return builder.takeDelta(before);
    }
}
