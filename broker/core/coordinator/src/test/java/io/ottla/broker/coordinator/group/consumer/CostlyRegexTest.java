package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.consumer.state.TestTopics;
import io.ottla.broker.coordinator.group.part.TopicsChanged;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.regex.CountedNames;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a coordinator matches no names itself, and copes with searches that take long. */
class CostlyRegexTest {
    private final Script script = new Script().topic("foo", 1).topic("bar", 1);
    private final TestCoordinator coordinator = script.coordinator;

    private record OnlyNames(Collection<String> names, long version) implements TopicsView {
        @Override
        public Optional<Topic> byName(String name) {
            return TestTopics.NONE.byName(name);
        }

        @Override
        public Optional<Topic> byId(Uuid id) {
            return TestTopics.NONE.byId(id);
        }
    }

    CostlyRegexTest() {
        coordinator.holdSearches();
    }

    private ConsumerGroupHeartbeatRequest join(String memberId, String regex) {
        return script.joinOf(memberId).subscribedTopicRegex(regex);
    }

    private String resolved() {
        Map<String, Set<String>> topics = new TreeMap<>();
        coordinator.group("g").subscriptions().resolved().forEach((regex, found) -> topics.put(regex, found.topics()));
        return topics.toString();
    }

    @Test
    void theShardReadsNoNameAfterAJoinANewTopicOrALoad() {
        CountedNames names = new CountedNames("company.team.service", 3_000);
        String regex = IntStream.range(5_000, 5_400)
                .mapToObj(i -> ".*service" + i + ".*")
                .collect(Collectors.joining("|"));
        coordinator.apply(new TopicsChanged(new OnlyNames(names, 10), Set.of(), true));
        script.send("a", join("a", regex));
        assertThat(script.transcript()).endsWith("a@0: epoch 1, has nothing\n");
        assertThat(names.reads()).as("names that the shard has matched").isZero();

        coordinator.apply(new TopicsChanged(new OnlyNames(names, 11), Set.of("new"), true));
        script.after(10_001).beat("a");
        coordinator.failOver();
        coordinator.apply(new TopicsChanged(new OnlyNames(names, 12), Set.of(), true));
        script.after(10_001).beat("a");
        assertThat(names.reads()).as("names that the shard has matched").isZero();
    }

    @Test
    void aTopicThatIsCreatedDuringASearchIsFoundByTheNext() {
        script.send("a", join("a", "foo.*")).topic("foo2", 1);
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{foo.*=[foo]}");

        script.after(10_001).beat("a");
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{foo.*=[foo, foo2]}");
    }

    @Test
    void aTopicThatIsDeletedDuringASearchIsNotAssigned() {
        script.send("a", join("a", "foo|bar"));
        coordinator.deleteTopic("foo");
        coordinator.finishSearches();

        assertThat(script.beat("a").transcript()).endsWith("has bar[0]\n");
    }

    @Test
    void anExpressionThatArrivesDuringASearchDoesNotVoidIt() {
        script.send("a", join("a", "foo")).send("b", join("b", "bar"));
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{foo=[foo]}");

        script.after(10_001).beat("b");
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{bar=[bar], foo=[foo]}");
    }

    @Test
    void anExpressionThatIsGivenUpDuringASearchIsNotStored() {
        script.send("a", join("a", "foo")).send("a", script.beatOf("a").subscribedTopicRegex(""));
        int records = coordinator.log().size();
        coordinator.finishSearches();

        assertThat(coordinator.log()).hasSize(records);
    }

    @Test
    void aSearchThatIsLostWithItsCoordinatorIsRepeated() {
        script.send("a", join("a", "foo"));
        coordinator.failOver();
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{}");

        script.beat("a");
        coordinator.finishSearches();
        assertThat(resolved()).isEqualTo("{foo=[foo]}");
    }
}
