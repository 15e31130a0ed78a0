package io.ottla.broker.coordinator.group.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.streams.task.StickyAssignor.Candidate;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the assignor of streams groups shares tasks out evenly, and leaves them where their state is. */
class StickyAssignorTest {
    @Test
    @Seeded(300)
    void aGrowingGroupStaysEvenAndMovesActiveTasksOnlyToItsNewMember(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            int standbys = random.nextInt(3);
            List<Task> tasks = tasks(1 + random.nextInt(30));
            List<Candidate> members = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                members.add(new Candidate("m" + i, "p" + random.nextInt(4), Tasks.NONE, Map.of()));
                Map<String, Tasks> targets = StickyAssignor.assign(members, tasks, task -> standbys);
                for (Candidate old : members.subList(0, i)) {
                    assertThat(targets.get(old.memberId()).in(TaskRole.ACTIVE))
                            .isSubsetOf(old.previous().in(TaskRole.ACTIVE));
                }
                members.replaceAll(each ->
                        new Candidate(each.memberId(), each.processId(), targets.get(each.memberId()), Map.of()));
                checkShares(members, tasks, standbys);
            }
        });
    }

    private static void checkShares(List<Candidate> members, List<Task> tasks, int standbys) {
        int even = tasks.size() / members.size();
        members.forEach(
                member -> assertThat(member.previous().in(TaskRole.ACTIVE)).hasSizeBetween(even, even + 1));
        assertThat(members.stream()
                        .flatMap(member -> member.previous().in(TaskRole.ACTIVE).stream())
                        .sorted()
                        .toList())
                .isEqualTo(tasks);
        int processes =
                (int) members.stream().map(Candidate::processId).distinct().count();
        for (Task task : tasks) {
            assertThat(members.stream()
                            .filter(member -> member.previous().has(task))
                            .map(Candidate::processId))
                    .doesNotHaveDuplicates()
                    .hasSize(Math.min(1 + standbys, processes));
        }
    }

    @Test
    void aTaskWithoutAnOwnerGoesToItsStandbyElseToTheFreshestState() {
        List<Task> tasks = tasks(2);
        Tasks standby = new Tasks(new TreeMap<>(Map.of(tasks.get(0), TaskRole.STANDBY)));

        Map<String, Tasks> targets = StickyAssignor.assign(
                List.of(
                        new Candidate("a", "a", Tasks.NONE, Map.of(tasks.get(0), 9L, tasks.get(1), 5L)),
                        new Candidate("b", "b", Tasks.NONE, Map.of(tasks.get(1), 7L)),
                        new Candidate("c", "c", standby, Map.of())),
                tasks,
                task -> 0);

        assertThat(targets.get("c").in(TaskRole.ACTIVE)).containsExactly(tasks.get(0));
        assertThat(targets.get("b").in(TaskRole.ACTIVE)).containsExactly(tasks.get(1));
    }

    private static List<Task> tasks(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Task("s" + i / 7, i % 7))
                .toList();
    }
}
