package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Standing;
import io.ottla.controller.access.UserGroups;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.SecurityImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rights that a client has by the groups in its token. All clients are alice, at one address. */
class GroupRightsTest {
    private AclBook acls = AclBook.EMPTY;
    private final AclAuthorizer authorizer =
            new AclAuthorizer(new AccessPolicy(Set.of("Group:admins"), false), this::image);

    @BeforeEach
    void loadAcls() {
        authorizer.aclsAreLoaded();
    }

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

    private Uuid add(byte permission, String principal, String host) {
        Uuid id = new Uuid(1, acls.byId().size());
        byte write = Operation.WRITE.code();
        acls = acls.plus(id, new Acl(ResourceKind.TOPIC.code(), "t", Acl.LITERAL, principal, host, write, permission));
        return id;
    }

    private Access memberOf(String... groups) {
        var remote = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return authorizer.accessOf(
                new Principal("User", "alice").in(UserGroups.of(List.of(groups))),
                new ConnectionInfo(1, "EXT", remote, remote),
                ApiKey.PRODUCE);
    }

    /** Asks in all three ways, of which two remember their answers. */
    private static boolean mayWrite(Access access) {
        boolean may = access.may(Operation.WRITE, ResourceKind.TOPIC, "t");
        assertThat(access.sees(Operation.WRITE, ResourceKind.TOPIC, "t")).isEqualTo(may);
        assertThat(access.mayWithAny(Operation.WRITE, ResourceKind.TOPIC)).isEqualTo(may);
        return may;
    }

    @Test
    void aRulingForOneTokenDoesNotHoldForAnotherOfTheSameUser() {
        add(Acl.ALLOW, "Group:payments", "*");

        assertThat(mayWrite(memberOf("other", "payments"))).isTrue();
        assertThat(mayWrite(memberOf("other"))).isFalse();
        assertThat(mayWrite(memberOf("otherpayments"))).isFalse();
        assertThat(mayWrite(memberOf())).isFalse();
        assertThat(mayWrite(memberOf("payments"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Group:payments, /payments, true",
        "Group:/payments, /payments, true",
        "Group:shop/payments, /shop/payments, true",
        "Group:payments, /shop/payments, false",
        "Group:/payments, payments, false"
    })
    void anAclNeedsNoFirstSlashOfAGroupsPath(String principal, String group, boolean binds) {
        add(Acl.ALLOW, principal, "*");
        assertThat(mayWrite(memberOf(group))).isEqualTo(binds);

        add(Acl.ALLOW, "User:*", "*");
        add(Acl.DENY, principal, "*");
        assertThat(mayWrite(memberOf(group))).isEqualTo(!binds);
    }

    @Test
    void aSuperUsersGroupNeedsNoFirstSlash() {
        assertThat(mayWrite(memberOf("/admins"))).isTrue();
        assertThat(mayWrite(memberOf("/shop/admins"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:alice", "User:*", "Group:payments"})
    void aDenialForAGroupPrevailsOverEachGrant(String granted) {
        add(Acl.ALLOW, granted, "*");
        add(Acl.DENY, "Group:interns", "*");

        assertThat(mayWrite(memberOf("payments"))).isTrue();
        assertThat(mayWrite(memberOf("payments", "interns"))).isFalse();
    }

    @Test
    void aConnectionFollowsTheChangesOfItsGroupsAcls() {
        Access access = memberOf("payments");
        assertThat(mayWrite(access)).isFalse();

        Uuid id = add(Acl.ALLOW, "Group:payments", "*");
        assertThat(mayWrite(access)).isTrue();

        acls = acls.minus(id);
        assertThat(mayWrite(access)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", "127.0.0.0/8, true", "10.0.0.0/8, false"})
    void theHostOfAGroupsAclCounts(String host, boolean isAllowed) {
        add(Acl.ALLOW, "Group:payments", host);

        assertThat(mayWrite(memberOf("payments"))).isEqualTo(isAllowed);
    }

    @Test
    void aGroupIsNeitherAUserNorAWildcard() {
        add(Acl.ALLOW, "User:payments", "*");
        add(Acl.ALLOW, "Group:alice", "*");
        add(Acl.ALLOW, "Group:*", "*");

        assertThat(mayWrite(memberOf("payments"))).isFalse();
    }

    @Test
    void theMembersOfAGroupMayBeSuperUsers() {
        add(Acl.DENY, "User:alice", "*");

        assertThat(mayWrite(memberOf("admins", "other"))).isTrue();
        assertThat(mayWrite(memberOf("other"))).isFalse();
    }

    @Test
    void aCommandLearnsItsOwnGroups() {
        Standing standing = memberOf("admins").standing().orElseThrow();

        assertThat(standing.isSuperUser()).isTrue();
        assertThat(StandingField.in(List.of(StandingField.of(standing)))).hasValue(standing);
    }

    @Test
    void theLogOfARefusalNamesTheFirstGroups() {
        String[] groups =
                IntStream.range(100, 300).mapToObj(number -> "g" + number).toArray(String[]::new);
        try (LogLines log = new LogLines("kafka.authorizer.logger")) {
            assertThat(mayWrite(memberOf(groups))).isFalse();

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("groups are g100, ")
                    .endsWith("g109 and 190 more");
        }
    }
}
