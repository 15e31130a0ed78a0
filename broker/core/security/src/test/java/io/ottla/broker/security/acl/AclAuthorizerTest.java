package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.SecurityImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests access before the ACLs are loaded, and an ACL for a link-local address. */
class AclAuthorizerTest {
    private static final Principal ALICE = new Principal("User", "alice");
    private static final byte[] LINK_LOCAL = {(byte) 0xfe, (byte) 0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7};

    private AclBook acls = AclBook.EMPTY;
    private final AclAuthorizer authorizer =
            new AclAuthorizer(new AccessPolicy(Set.of("User:node"), true), this::image);

    private ClusterImage image() {
        ClusterImage empty = ClusterImage.empty("a");
        return new ClusterImage(
                empty.clusterId(),
                empty.applied(),
                empty.features(),
                empty.nodes(),
                empty.topics(),
                empty.configs(),
                empty.nextProducerId(),
                empty.quotas(),
                new SecurityImage(
                        acls, empty.security().scram(), empty.security().tokens()),
                empty.footprint());
    }

    private Access accessOf(Principal principal, InetAddress address) {
        InetSocketAddress remote = new InetSocketAddress(address, 1);
        return authorizer.accessOf(principal, new ConnectionInfo(1, "CONTROLLER", remote, remote), ApiKey.VOTE);
    }

    /**
     * The policy of this test allows everything that no ACL mentions. It must not apply before the ACLs are loaded. A
     * new controller would otherwise let everybody read its metadata log.
     */
    @Test
    void onlySuperUsersHaveRightsBeforeTheAclsAreLoaded() {
        Access alice = accessOf(ALICE, InetAddress.getLoopbackAddress());
        Access node = accessOf(new Principal("User", "node"), InetAddress.getLoopbackAddress());

        assertThat(alice.may(Operation.CLUSTER_ACTION)).isFalse();
        assertThat(alice.mayWithAny(Operation.WRITE, ResourceKind.TOPIC)).isFalse();
        assertThat(node.may(Operation.CLUSTER_ACTION)).isTrue();
        assertThat(node.mayWithAny(Operation.WRITE, ResourceKind.TOPIC)).isTrue();

        authorizer.aclsAreLoaded();
        assertThat(alice.may(Operation.CLUSTER_ACTION)).isTrue();
        assertThat(alice.mayWithAny(Operation.WRITE, ResourceKind.TOPIC)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fe80::7", "fe80:0:0:0:0:0:0:7%3", "fe80::/10"})
    void aLinkLocalClientIsDeniedWithOrWithoutItsZone(String host) throws UnknownHostException {
        authorizer.aclsAreLoaded();
        acls = acls.plus(
                new Uuid(1, 1),
                new Acl(ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "User:*", host, Operation.READ.code(), Acl.DENY));

        assertThat(accessOf(ALICE, Inet6Address.getByAddress(null, LINK_LOCAL, 3))
                        .may(Operation.READ, ResourceKind.TOPIC, "t"))
                .isFalse();
    }
}
