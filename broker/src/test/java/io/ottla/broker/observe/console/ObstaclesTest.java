package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.observe.lag.Position;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests when the console says that a group keeps losing members at an offset. */
class ObstaclesTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final Memberships memberships = new Memberships();
    private final Obstacles obstacles = new Obstacles();
    private String type = "classic";
    private long committed = 7;
    private long lag = 1;
    private long nowMs;

    /** Each text is one look at the group, and each of its letters a member. */
    private List<Obstacles.Obstacle> after(String... looks) {
        for (String look : looks) {
            var members = look.chars()
                    .mapToObj(id -> new Snapshot.Member(Character.toString(id), "", ""))
                    .toList();
            var at = new Position(PARTITION, committed, OptionalLong.of(lag), OptionalLong.empty());
            var groups = List.of(new Snapshot.Group("g", type, "Stable", 1, members, List.of(at), 0, "", List.of()));
            memberships.compare(nowMs, groups);
            obstacles.compare(nowMs, groups, memberships::hasJustLostMember);
        }
        return obstacles.of("g");
    }

    @Test
    void theThirdLossNamesTheOffsetUntilTheGroupGetsPastIt() {
        assertThat(after("a", "", "b", "c", "c")).isEmpty();
        assertThat(after("", "")).containsExactly(new Obstacles.Obstacle(PARTITION, 7, 3, 0));
        committed++;
        assertThat(after("d")).isEmpty();
    }

    @Test
    void oldLossesAreForgotten() {
        assertThat(after("a", "b", "c", "d")).hasSize(1);
        nowMs += Obstacles.FORGOTTEN_MS;
        assertThat(after("d")).isEmpty();
    }

    @Test
    void joinsAreNoLosses() {
        assertThat(after("a", "ab", "abc", "abcd")).isEmpty();
    }

    @Test
    void aGroupThatHasReadEverythingHasNoObstacle() {
        lag = 0;
        assertThat(after("a", "b", "c", "d")).isEmpty();
    }

    @Test
    void aShareGroupHasNoObstacle() {
        type = "share";
        assertThat(after("a", "b", "c", "d")).isEmpty();
    }
}
