package io.ottla.bench.jmh;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.acl.AclAuthorizer;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.SecurityImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the check that a client may write to a topic. The ACLs belong to 1,000 users. Half of the ACLs are for
 * prefixes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class AccessBenchmark {
    private static final int USERS = 1_000;
    private static final Principal CLIENT = new Principal("User", "user-7");
    private static final ConnectionInfo CONNECTION = new ConnectionInfo(
            1,
            "PLAINTEXT",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000));

    /** The number of ACLs besides the one that lets the client write. */
    @Param({"0", "100", "100000"})
    public int acls;

    private AclAuthorizer authorizer;

    @Setup
    public void addAcls() {
        AclBook book = AclBook.EMPTY.plus(new Uuid(1, 0), acl(CLIENT.toString(), "orders", Acl.LITERAL));
        for (int i = 1; i <= acls; i++) {
            byte pattern = i % 2 == 0 ? Acl.LITERAL : Acl.PREFIXED;
            book = book.plus(new Uuid(1, i), acl("User:user-" + i % USERS, "topic-" + i, pattern));
        }
        ClusterImage empty = ClusterImage.empty("bench");
        ClusterImage image = new ClusterImage(
                empty.clusterId(),
                empty.applied(),
                empty.features(),
                empty.nodes(),
                empty.topics(),
                empty.configs(),
                empty.nextProducerId(),
                empty.quotas(),
                new SecurityImage(
                        book, empty.security().scram(), empty.security().tokens()),
                empty.footprint());
        authorizer = new AclAuthorizer(new AccessPolicy(Set.of(), false), () -> image);
        authorizer.aclsAreLoaded();
    }

    private static Acl acl(String principal, String topic, byte pattern) {
        return new Acl(
                ResourceKind.TOPIC.code(), topic, pattern, principal, Acl.WILDCARD, Operation.WRITE.code(), Acl.ALLOW);
    }

    @Benchmark
    public boolean mayWrite() {
        return authorizer
                .accessOf(CLIENT, CONNECTION, ApiKey.PRODUCE)
                .may(Operation.WRITE, ResourceKind.TOPIC, "orders");
    }
}
