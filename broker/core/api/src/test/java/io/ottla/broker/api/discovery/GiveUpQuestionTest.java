package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.RawTaggedField;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Guarantee("given-up-range")
class GiveUpQuestionTest {
    private static final RawTaggedField REQUEST =
            GiveUpField.of(new GiveUpField.Request(new TopicPartition("orders", 0), List.of(new OffsetRange(1, 2))));

    /** Allows everything but one operation. */
    private record AllBut(Operation denied) implements Access {
        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return operation != denied;
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return operation != denied;
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return operation != denied;
        }

        @Override
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return this;
        }
    }

    private static String refusalOf(RawTaggedField request, Access access) {
        var answer = new GiveUpQuestion(Optional::empty)
                .answer(List.of(request), access)
                .join();
        return GiveUpField.reportIn(answer)
                .flatMap(HoleReport::refusal)
                .orElseThrow()
                .reason();
    }

    @Test
    void itNeedsTheRightOfAnUncleanElection() {
        assertThat(refusalOf(REQUEST, new AllBut(Operation.ALTER))).contains("Alter on the cluster");
        assertThat(refusalOf(REQUEST, new AllBut(Operation.CLUSTER_ACTION))).isEqualTo(GiveUpQuestion.NO_REPAIRS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[1]",
                "[{\"firstOffset\":5,\"lastOffset\":4}]",
                "[{\"firstOffset\":0,\"lastOffset\":9223372036854775807}]"
            })
    void aMalformedRangeIsRefused(String wanted) {
        byte[] json =
                ("{\"topic\":\"orders\",\"partition\":0,\"wanted\":" + wanted + "}").getBytes(StandardCharsets.UTF_8);
        assertThat(refusalOf(new RawTaggedField(REQUEST.tag(), json), Access.UNLIMITED))
                .contains("cannot read the request");
    }
}
