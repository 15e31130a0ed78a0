package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.status.Durability;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A cluster counts as durable only if no answer is missing. */
class FlushSurveyTest {
    private static final List<FlushSurvey.Default> DEFAULTS =
            List.of(new FlushSurvey.Default(1, Set.of(FlushSurvey.MESSAGES)));

    private static Reply<Configs.Described> flushedByDefault(String topic, ErrorCode error) {
        var entry =
                new DescribeConfigsResourceResult().name(FlushSurvey.MESSAGES).value("1");
        return new Reply<>(new Configs.Described(ConfigResource.topic(topic), List.of(entry)), error, "");
    }

    @Test
    void eachBrokerMustTellItsDefault() {
        var survey = new FlushSurvey(List.of(flushedByDefault("a", ErrorCode.NONE)));

        assertThat(survey.durability(DEFAULTS, 1, true).atRisk()).isEqualTo(Durability.AtRisk.NOTHING);
        assertThat(survey.durability(DEFAULTS, 2, true).atRisk()).isEqualTo(Durability.AtRisk.UNKNOWN);
    }

    @Test
    void eachTopicMustTellItsSetting() {
        var survey = new FlushSurvey(List.of(
                flushedByDefault("a", ErrorCode.NONE), flushedByDefault("b", ErrorCode.TOPIC_AUTHORIZATION_FAILED)));

        assertThat(survey.durability(DEFAULTS, 1, true).atRisk()).isEqualTo(Durability.AtRisk.UNKNOWN);
    }
}
