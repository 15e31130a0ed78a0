package io.ottla.broker.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the answer to the question what a user may do. */
class PermissionsTest {
    private static final List<Acl> ACLS = List.of(
            acl("ann", Acl.ALLOW, Operation.READ, "pay", Acl.PREFIXED, "*"),
            acl("*", Acl.DENY, Operation.READ, "pay", Acl.LITERAL, "*"),
            acl("ann", Acl.ALLOW, Operation.WRITE, "*", Acl.LITERAL, "::1"),
            acl("bob", Acl.ALLOW, Operation.ALL, "bills", Acl.LITERAL, "*"));

    private static Acl acl(String user, byte permission, Operation operation, String topic, byte pattern, String host) {
        return new Acl(ResourceKind.TOPIC.code(), topic, pattern, "User:" + user, host, operation.code(), permission);
    }

    private static List<String> topicsOfAnn(List<Acl> acls, boolean allowWithoutAcl, String host) {
        Permissions ann = new Permissions(new AccessPolicy(Set.of(), allowWithoutAcl), acls, "ann", host);
        return ann.scopes().stream()
                .filter(scope -> scope.kind() == ResourceKind.TOPIC)
                .map(scope -> ann.in(scope).toString().replaceAll("\"\\w+\":|[\"{}]", ""))
                .toList();
    }

    @Test
    void aDenialOfOneNameLeavesTheRestOfItsPrefixAndTheImpliedRight() {
        assertThat(topicsOfAnn(ACLS, false, "*"))
                .containsExactly(
                        "TOPIC,pay,LITERAL,[DESCRIBE],[READ]",
                        "TOPIC,pay,PREFIXED,[READ,DESCRIBE],[]",
                        "TOPIC,*,LITERAL,[],[]");
    }

    @Test
    void anAclForAHostCountsAtThatHost() {
        assertThat(topicsOfAnn(ACLS, false, "::1")).contains("TOPIC,*,LITERAL,[WRITE,DESCRIBE],[]");
    }

    @Test
    void anAclOfAnotherUserClosesAnOpenTopic() {
        List<String> rows = topicsOfAnn(List.of(ACLS.getLast()), true, "*");

        assertThat(rows.getFirst()).isEqualTo("TOPIC,bills,LITERAL,[],[]");
        assertThat(rows.getLast()).startsWith("TOPIC,*,LITERAL,[READ,WRITE,CREATE,DELETE");
    }
}
