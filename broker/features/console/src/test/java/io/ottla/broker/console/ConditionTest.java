package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.rule.Facts;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.json.Json;
import io.ottla.controller.access.ResourceKind;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Tests that the start page of the web console names the most urgent problem, with its remedy. */
class ConditionTest {
    private static final Snapshot SEEN = new Snapshot(
            0,
            "c",
            List.of(new Snapshot.Broker(1, "one", 9092, null)),
            Map.of(),
            Map.of(),
            List.of(),
            Map.of(),
            "",
            Snapshot.Sight.ALL);

    private final Facts facts = new Facts();

    private List<Condition> conditions(Snapshot snapshot) {
        return Condition.of(facts.state(), snapshot, Findings.NONE, 1);
    }

    private Map<String, Object> page() throws Exception {
        View view = new View(SEEN, List.of(), List.of(), "");
        var home = new ClusterClient.Home(1, InetSocketAddress.createUnresolved("one", 9092), new LongAdder());
        return Json.object(
                Pages.now(view, conditions(SEEN), Findings.NONE, home).toString());
    }

    @Test
    void theFirstFindingOfStatusComesFirstWithItsRemedyAndItsPage() throws Exception {
        facts.broker(2, Presence.DOWN).topic("t", List.of(1, 2), List.of(), 1);
        Finding first = Status.of(facts.state()).findings().getFirst();
        var commands = new CommandLines(List.of("--bootstrap-server", "one:9092"));

        assertThat(page())
                .containsEntry("level", "bad")
                .containsEntry("sentence", first.sentence())
                .containsEntry("cause", "topics/t")
                .containsEntry("why", first.cause())
                .containsEntry("remedy", first.remedy())
                .containsEntry("command", commands.of(first.command()).orElseThrow());
    }

    @Test
    void theNameOfAGroupStaysTextInTheCommandAndInTheLink() throws Exception {
        facts.groups.add(new Group("it's $(x)/\33", "classic", false, 1, true));

        assertThat(page()).containsEntry("cause", "groups/it%27s%20%24%28x%29%2F%1B");
        assertThat((String) page().get("command")).contains(ShellWord.of("--group=it's $(x)/\33"));
    }

    @Test
    void aTopicNameThatAClientHasInventedStaysOnePartOfTheLink() {
        var topic = new Refusal.Resource(ResourceKind.TOPIC, "orders/0:7?a=%");
        var refusal = new Refusal(Cause.TOPIC_INVALID, Optional.of(topic), "");
        facts.refusals.put(1, List.of(new Tally(Client.UNKNOWN, refusal, 1, 0)));

        assertThat(conditions(SEEN).getLast().cause()).isEqualTo("topics/orders%2F0%3A7%3Fa%3D%25");
    }

    @Test
    void aLongNameIsShortenedInTheSentenceButNotInTheLink() {
        String name = "n".repeat(30_000);
        facts.groups.add(new Group(name, "classic", false, 1, true));

        Condition condition = conditions(SEEN).getFirst();

        assertThat(condition.sentence()).hasSizeLessThan(200).contains("nnn… is 1 record behind");
        assertThat(condition.cause()).isEqualTo("groups/" + name);
    }

    @Test
    void aPartThatWasNotSeenIsANote() {
        facts.gaps.add(new Gap(Gap.Part.TOPICS, "some topics."));

        assertThat(conditions(SEEN))
                .map(one -> one.level() + " " + one.sentence())
                .containsExactly(
                        "GOOD All is well in what you may see: 3 brokers, 0 topics, 0 groups",
                        "NOTE Not seen: some topics.");
    }

    @Test
    void missingGroupsAreAWarning() {
        assertThat(conditions(Snapshot.NONE).getFirst().sentence()).startsWith("Groups may be missing: ");
    }
}
