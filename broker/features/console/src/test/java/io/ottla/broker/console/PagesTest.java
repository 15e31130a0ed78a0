package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.status.lag.Position;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests which topics and consumer groups the console's pages show, and in which order. */
class PagesTest {
    private static final Pattern NAME = Pattern.compile("\"name\":\"([^\"]+)\"");

    private static Snapshot.Topic topic(String name, double recordsPerS, long sizeBytes) {
        Snapshot.Partition partition =
                new Snapshot.Partition(0, 1, List.of(1), List.of(1), 100, recordsPerS, sizeBytes);
        return new Snapshot.Topic(name, Uuid.ZERO, name.startsWith("__"), List.of(partition));
    }

    private static Snapshot.Group group(String name, long lag, OptionalLong lagMs) {
        Position position = new Position(new TopicPartition("busy", 0), 100 - lag, OptionalLong.of(lag), lagMs);
        return new Snapshot.Group(name, "classic", "Stable", 1, List.of(), List.of(position), 0, "", List.of());
    }

    private static View view() {
        Map<String, Snapshot.Topic> topics = new TreeMap<>();
        for (Snapshot.Topic topic : List.of(
                topic("about", 110, 5),
                topic("also", 100, 7),
                topic("busy", 5_000, 6),
                topic("idle", 0, 900),
                topic("__consumer_offsets", 9_000, 1_000))) {
            topics.put(topic.name(), topic);
        }
        Map<String, Snapshot.Group> groups =
                Map.of("near", group("near", 1, OptionalLong.of(20)), "far", group("far", 40, OptionalLong.empty()));
        return view(topics, groups);
    }

    private static View view(Map<String, Snapshot.Topic> topics, Map<String, Snapshot.Group> groups) {
        return new View(
                new Snapshot(0, "c", List.of(), topics, groups, List.of(), Map.of(), "", Snapshot.Sight.ALL),
                List.of(),
                List.of(),
                "");
    }

    private static List<String> names(String query) throws Refusal {
        Matcher matcher = NAME.matcher(
                Pages.topics(view(), Query.parse(query), name -> false).toString());
        List<String> names = new ArrayList<>();
        while (matcher.find()) {
            names.add(matcher.group(1));
        }
        return names;
    }

    @Test
    void busyTopicsComeFirstAndSimilarOnesByName() throws Refusal {
        assertThat(names(null)).containsExactly("busy", "about", "also", "idle");
    }

    @Test
    void topicsAreSortedFilteredAndCut() throws Refusal {
        assertThat(names("sort=size&internal")).containsExactly("__consumer_offsets", "idle", "also", "busy", "about");
        assertThat(names("find=A&sort=name")).containsExactly("about", "also");
        assertThat(names("limit=1")).containsExactly("busy");
        assertThat(names("internal=false")).doesNotContain("__consumer_offsets");
        assertThatThrownBy(() -> names("sort=colour")).isInstanceOf(Refusal.class);
    }

    @Test
    void theReaderThatIsFurthestBehindComesFirst() throws Refusal {
        assertThat(Pages.topic(view(), "busy").toString())
                .contains("\"readers\":[{\"group\":\"far\",\"state\":\"Stable\",\"lag\":40,\"lagMs\":null},"
                        + "{\"group\":\"near\",\"state\":\"Stable\",\"lag\":1,\"lagMs\":20}],\"readerCount\":2");
    }

    @Test
    void aGroupIsNotUpToDateWhileAPartitionHasNoLeader() {
        TopicPartition partition = new TopicPartition("busy", 0);
        Position unknown = new Position(partition, 5, OptionalLong.empty(), OptionalLong.empty());
        Position read = new Position(partition, 5, OptionalLong.of(0), OptionalLong.of(0));
        Position behind = new Position(partition, 5, OptionalLong.of(7), OptionalLong.of(20));

        assertThat(Position.lag(List.of(unknown, read))).isEmpty();
        assertThat(Position.lag(List.of(unknown, behind))).hasValue(7);
        assertThat(Position.lag(List.of(read))).hasValue(0);
    }

    private static Position position(OptionalLong lag, OptionalLong lagMs) {
        return new Position(new TopicPartition("busy", 0), 5, lag, lagMs);
    }

    private static String pageOfGroup(List<Position> positions) throws Refusal {
        Snapshot.Group group = new Snapshot.Group("g", "classic", "Stable", 1, List.of(), positions, 0, "", List.of());
        return Pages.group(view(Map.of(), Map.of("g", group)), "g").toString();
    }

    @Test
    void aLagThatLacksPartitionsIsMarked() throws Refusal {
        Position read = position(OptionalLong.of(0), OptionalLong.of(0));
        Position behind = position(OptionalLong.of(7), OptionalLong.of(20));
        Position ageless = position(OptionalLong.of(1), OptionalLong.empty());
        Position unknown = position(OptionalLong.empty(), OptionalLong.empty());

        assertThat(pageOfGroup(List.of(read, ageless))).contains("\"lag\":1,\"lagMs\":null,\"time\"");
        assertThat(pageOfGroup(List.of(behind, ageless))).contains("\"lag\":8,\"lagMs\":20,\"atLeast\":[\"lagMs\"]");
        assertThat(pageOfGroup(List.of(behind, unknown))).contains("\"atLeast\":[\"lag\",\"lagMs\"]");
        assertThat(pageOfGroup(List.of(behind, read))).doesNotContain("atLeast");
    }

    @Test
    void thePartitionsOfAGroupAreCountedBeyondThoseShown() throws Refusal {
        assertThat(pageOfGroup(Collections.nCopies(1_001, position(OptionalLong.of(0), OptionalLong.of(0)))))
                .contains("\"positionCount\":1001");
    }
}
