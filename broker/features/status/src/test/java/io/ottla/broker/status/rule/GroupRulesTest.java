package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusText;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that each troubled group is named, as far as the viewer may see it. */
class GroupRulesTest {
    private final Facts facts = new Facts();

    private static Sign letters(String group) {
        return new Sign(
                Sign.Type.LETTERS_WAIT,
                Optional.of(new TopicPartition("jobs", 0)),
                Optional.of(group),
                1,
                "dlq.x is missing");
    }

    @Test
    void aSmallLagOfARunningGroupDoesNotHideAStoppedGroup() {
        facts.groups.add(new Group("running", "classic", false, 5, true));
        facts.groups.add(new Group("stopped", "classic", true, 2_500, true));

        assertThat(facts.findings()).map(one -> one.subject().group()).containsExactly("stopped", "running");
    }

    @Test
    void veryManyGroupsAreCountedAndOnlyTheFirstAreExplained() {
        IntStream.rangeClosed(1, 130)
                .forEach(lag -> facts.groups.add(new Group("g" + lag, "classic", false, lag, true)));

        assertThat(facts.findings()).hasSize(GroupRules.FINDINGS_MAX);
        assertThat(facts.findings().getLast().sentence())
                .startsWith("Group g31 ")
                .endsWith("30 more groups like it");
        assertThat(new StatusText(new CommandLines(List.of())).lines(Status.of(facts.state())))
                .filteredOn(line -> line.contains("Cause:"))
                .hasSize(10);
    }

    @Test
    void waitingLettersAreTheCauseOfTheirOwnGroupsLagOnly() {
        facts.says(1, letters("a")).says(2, letters("a"));
        facts.groups.add(new Group("a", "share", false, 9, true));
        facts.groups.add(new Group("b", "share", false, 8, true));

        assertThat(facts.findings())
                .map(Finding::cause)
                .containsExactly(
                        "Broker 1 says: dlq.x is missing.",
                        "Its dead letters cannot be written.",
                        "The brokers show no cause.");
    }

    @Test
    void aTeamSeesTheWaitingLettersOfItsGroupsWithoutTheReason() {
        var team = new Viewer(false, _ -> true, _ -> true, group -> !group.equals("hidden"));

        assertThat(Sign.shown(List.of(letters("a"), letters("b"), letters("hidden")), team))
                .map(sign -> sign.group().orElseThrow() + sign.detail())
                .containsExactly("a", "b");
    }
}
