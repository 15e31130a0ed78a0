package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.GroupMembers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the sentence that tells which members have joined or left a group. */
class MembershipsTest {
    private final Memberships memberships = new Memberships();

    private static Snapshot.Group group(String... clients) {
        List<GroupMembers.Member> members = Stream.of(clients)
                .map(client -> new GroupMembers.Member("id of " + client, client, "/127.0.0.1", List.of()))
                .toList();
        return new Snapshot.Group("g", "classic", "Stable", 1, members, List.of(), 0, "", List.of());
    }

    @Test
    void theMembersThatCameAndWentAreNamed() {
        memberships.compare(0, List.of(group("a", "b")));
        assertThat(memberships.lastChange("g")).isEmpty();

        memberships.compare(1_000, List.of(group("b", "c")));
        assertThat(memberships.lastChange("g")).isEqualTo("c joined, a left at 1970-01-01T00:00:01Z");

        memberships.compare(2_000, List.of(group("b", "c")));
        assertThat(memberships.lastChange("g")).endsWith("00:00:01Z");
    }

    @Test
    void manyMembersAreCounted() {
        memberships.compare(0, List.of(group()));
        memberships.compare(0, List.of(group("a", "b", "c", "d")));

        assertThat(memberships.lastChange("g")).startsWith("4 members joined at ");
    }
}
