package io.ottla.broker.coordinator.group.classic.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Identity;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Timeouts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which protocol a group chooses, and how the members' common protocols are counted. */
class ProtocolSelectionTest {

    /** @param preferencesOfMembers for each member, the names of its protocols, the favourite first */
    private static String selected(String... preferencesOfMembers) {
        return ProtocolSelection.select(roster(preferencesOfMembers));
    }

    private static Roster roster(String... preferencesOfMembers) {
        Roster roster = Roster.EMPTY;
        for (String preferences : preferencesOfMembers) {
            roster = roster.with(ClassicMember.idle(
                    new Identity("m" + roster.size(), Optional.empty(), "c", "/h"),
                    new Timeouts(1, 1),
                    Arrays.stream(preferences.split(" "))
                            .map(name -> new MemberProtocol(name, MemberBytes.EMPTY))
                            .toList(),
                    MemberBytes.EMPTY));
        }
        return roster;
    }

    @Test
    void aSingleMemberChoosesItsFavourite() {
        assertThat(selected("sticky range")).isEqualTo("sticky");
    }

    @Test
    void theFavouriteOfMostMembersWins() {
        assertThat(selected("range sticky", "sticky range", "sticky range")).isEqualTo("sticky");
    }

    @Test
    void onlyCommonProtocolsAreChosen() {
        assertThat(selected("sticky range", "sticky range", "range")).isEqualTo("range");
        assertThat(selected("a b c", "b c", "c b", "c b d")).isEqualTo("b");
    }

    @Test
    void aTieIsDecidedByTheAlphabet() {
        assertThat(selected("range sticky", "sticky range")).isEqualTo("range");
        assertThat(selected("sticky range", "range sticky")).isEqualTo("range");
    }

    @Test
    void aChoiceNeedsMembersAndACommonProtocol() {
        assertThatThrownBy(() -> selected()).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> selected("a", "b")).isInstanceOf(IllegalStateException.class);
    }

    /** {@code Aa} and {@code BB} have the same hash code, and so have all combinations of the same length. */
    @Test
    @Timeout(60)
    void equalHashCodesDoNotSlowDownTheCounting() {
        List<String> names = List.of("");
        while (names.size() < 1 << 15) {
            names = names.stream()
                    .flatMap(name -> Stream.of(name + "Aa", name + "BB"))
                    .toList();
        }
        Roster roster = roster("AaAa", String.join(" ", names) + " AaAa");
        assertThat(roster.commonProtocols()).containsExactly("AaAa");
        assertThat(roster.without("m0").commonProtocols()).hasSize(names.size() + 1);
        assertThat(roster.without("m1").commonProtocols()).containsExactly("AaAa");
    }

    @Test
    void commonProtocolsChangeWithTheMembers() {
        Roster roster = roster("a b", "b c", "b");
        assertThat(roster.commonProtocols()).containsExactly("b");
        assertThat(roster.without("m2").without("m1").commonProtocols()).containsExactly("a", "b");
        assertThat(Roster.EMPTY.allSupport("anything")).isTrue();
    }
}
