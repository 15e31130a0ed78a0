package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests how a second member joins a consumer group. Partitions move only after the first member has given them up.
 *
 * <p>In the expected lines, {@code b@3: epoch 3, has foo[2, 3]} means: member {@code b} sent a heartbeat with epoch 3,
 * and was given epoch 3 and the partitions 2 and 3 of {@code foo}. Without {@code has}, the response has no assignment,
 * and the member keeps its partitions.
 *
 * <p>In the lines about the group, {@code a STABLE at 3 after 2} means: member {@code a} has epoch 3, and had epoch 2
 * before. {@code target of 3} means: the members move to the assignment of epoch 3.
 */
class JoiningTest {
    @Test
    void theSecondMemberGetsPartitionsGivenUpByTheFirst() {
        Script script = new Script()
                .topic("foo", 4)
                .join("a", "foo")
                .group()
                .join("b", "foo")
                .group()
                .beat("a")
                .beat("b")
                .group()
                .beat("a")
                .group()
                .beat("b")
                .group();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            -- group Stable, epoch 2, target of 2
               a STABLE at 2 after 0: foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            -- group Reconciling, epoch 3, target of 3
               a STABLE at 2 after 0: foo[0, 1, 2, 3]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            a@2: epoch 2, has foo[0, 1]
            b@3: epoch 3
            -- group Reconciling, epoch 3, target of 3
               a UNREVOKED_PARTITIONS at 2 after 2: foo[0, 1], revoking foo[2, 3]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            a@2: epoch 3
            -- group Reconciling, epoch 3, target of 3
               a STABLE at 3 after 2: foo[0, 1]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            b@3: epoch 3, has foo[2, 3]
            -- group Stable, epoch 3, target of 3
               a STABLE at 3 after 2: foo[0, 1]
               b STABLE at 3 after 3: foo[2, 3]
            """);
    }
}
