package io.ottla.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Options are parsed, and wrong ones are refused with a reason. */
class DemoOptionsTest {

    @Test
    void optionsHaveDefaults() {
        DemoOptions options = DemoOptions.parse(List.of());
        assertThat(options.bootstrap()).isEmpty();
        // 4 matches with innings of 5 overs, and the random seed 1.
        assertThat(options.afternoon()).isEqualTo(new DemoOptions.Afternoon(4, 5, 1));
        assertThat(options.sessionTimeoutMs()).isEqualTo(3_000);
    }

    @Test
    void theDefaultSessionIsLongerOnAGivenBroker() {
        assertThat(DemoOptions.parse(List.of("--bootstrap", "a:1")).sessionTimeoutMs())
                .isEqualTo(6_000);
        assertThat(DemoOptions.parse(List.of("--bootstrap", "a:1", "--session-timeout-ms", "1500"))
                        .sessionTimeoutMs())
                .isEqualTo(1_500);
    }

    @Test
    void theAddressIsGivenAsForOtherCommands() {
        assertThat(DemoOptions.parse(List.of("--queue", "--bootstrap-server=a:1"))
                        .bootstrap())
                .contains("a:1");
    }

    @Test
    void aMisspeltOptionGetsASuggestion() {
        Map.of(
                        "--qeue",
                        "--queue",
                        "--mathces",
                        "--matches",
                        "keep",
                        "--keep",
                        "--bootstrap-servers=a:1",
                        "--bootstrap-server")
                .forEach((typed, meant) -> assertThatThrownBy(() -> DemoOptions.parse(List.of(typed)))
                        .hasMessageEndingWith("(did you mean " + meant + "?)"));
    }

    @Test
    void theSurgeDemoTakesNoBrokerSinceItKillsANode() {
        assertThat(DemoOptions.parse(List.of("--seed", "7", "--surge")).kind()).isEqualTo(DemoOptions.Kind.SURGE);
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--bootstrap-server", "a:1", "--surge")))
                .hasMessageStartingWith("--bootstrap-server does not go with --surge");
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--surge", "--queue")))
                .hasMessageStartingWith("--queue does not go with --surge");
    }

    @Test
    void wrongOptionsAreExplained() {
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--overs", "2", "--queue")))
                .hasMessage("--overs is for the cricket, and not for --queue");
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--overs"))).hasMessage("--overs needs a value");
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--overs", "x")))
                .hasMessage("--overs needs a number, not x");
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--matches", "5")))
                .hasMessage("--matches takes 1 to 4, not 5");
        assertThatThrownBy(() -> DemoOptions.parse(List.of("--football"))).hasMessage("there is no option --football");
    }
}
