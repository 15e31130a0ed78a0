package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.CrossingReadsSign;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.zone.CrossingReads;
import io.ottla.broker.data.zone.CrossingReads.Cause;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneRulesTest {
    private final Facts facts = new Facts().inRacks("a", "b", "c");

    private static Sign reads(Cause cause, int mebibytes, String rack) {
        return CrossingReadsSign.of(new CrossingReads.Sum(cause, (long) mebibytes << 20, "10.0.0.7", rack));
    }

    @ParameterizedTest
    @CsvSource({
        "NO_RANGES, '', set ottla.client.rack.ranges=[10.1.0.0/16:a",
        "OUTSIDE_RANGES, '', Add its range",
        "OLD_CLIENT, a, Update their libraries",
        "NOT_REDIRECTED, a, a replica in each zone",
        "NOT_REDIRECTED, zone A, Spell the rack"
    })
    void theReadsOfAllBrokersLeadToOneAdvice(Cause cause, String rack, String advice) {
        facts.says(1, reads(cause, 6, rack)).says(2, reads(cause, 6, rack));

        assertThat(facts.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(Kind.READS_CROSS_ZONES);
            assertThat(finding.cause()).contains("10.0.0.7");
            assertThat(finding.remedy()).contains(advice);
        });
    }

    @Test
    void fewBytesNeedNoAdvice() {
        assertThat(facts.says(1, reads(Cause.NO_RANGES, 9, "")).kinds()).isEmpty();
    }

    @Test
    void aClusterInOneZoneNeedsNoAdvice() {
        assertThat(facts.inRacks("a", "a", "a")
                        .says(1, reads(Cause.NO_RANGES, 99, ""))
                        .kinds())
                .isEmpty();
    }

    @Test
    void aBrokerWithoutARackIsNamedIfOthersHaveOne() {
        assertThat(new Facts().inRacks("a", "b").findings())
                .extracting(Finding::sentence)
                .containsExactly("No rack is set for broker 3");
    }

    private void runDedicatedControllersIn(String... racks) {
        List<Quorum.Voter> voters = IntStream.range(0, racks.length)
                .mapToObj(index -> new Quorum.Voter(
                        11 + index, Quorum.State.CAUGHT_UP, Optional.empty(), Optional.of(racks[index])))
                .toList();
        facts.quorum = Optional.of(new Quorum(11, voters));
    }

    @Test
    void dedicatedControllersThatShareARackCauseAWarning() {
        runDedicatedControllersIn("a", "a", "b");

        assertThat(facts.kinds()).containsExactly(Kind.CONTROLLERS_SHARE_RACK);
    }

    @Test
    void aDedicatedControllerStopsWithItsRack() {
        runDedicatedControllersIn("a", "b", "c");

        StopCheck check = StopCheck.of(facts.state(), new StopCheck.Nodes(List.of(), List.of("b")), Set.of());

        assertThat(check.verdict()).isEqualTo(Words.numbered("Node", List.of(2, 12)) + " may stop");
    }
}
