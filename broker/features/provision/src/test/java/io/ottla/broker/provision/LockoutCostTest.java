package io.ottla.broker.provision;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The search for users who lose the right to change ACLs grows in step with the ACLs. */
class LockoutCostTest {
    private static List<Acl> ranges(int count, String user, byte permission, int network) {
        return IntStream.range(0, count)
                .mapToObj(index -> new Acl(
                        ResourceKind.CLUSTER.code(),
                        ResourceKind.CLUSTER_NAME,
                        Acl.LITERAL,
                        "User:" + user.replace("#", Integer.toString(index)),
                        network + "." + index + ".0.0/16",
                        Operation.ALTER.code(),
                        permission))
                .toList();
    }

    private static long bytesFor(int users) {
        List<Acl> own = ranges(users, "u#", Acl.ALLOW, 10);
        List<Acl> present = Stream.concat(ranges(users, "*", Acl.DENY, 11).stream(), own.stream())
                .toList();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(AclRisks.ofEdit(List.of(), own, present).possibleLockouts()).hasSize(users);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void tenTimesTheUsersAndRangesTakeTenTimesTheWork() {
        // The first run only warms up.
        bytesFor(10);
        long usual = bytesFor(10);

        assertThat(bytesFor(100)).isLessThan(15 * usual);
    }
}
