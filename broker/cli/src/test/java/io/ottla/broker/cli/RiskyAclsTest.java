package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static io.ottla.broker.provision.Resources.mayWrite;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.security.acl.StandingField;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla apply} on a node whose resources are open until they have an ACL. */
@Tag("full")
@Timeout(120)
class RiskyAclsTest {
    private static final String NO_ACLS = "authorization: {acls: []}";
    private static final String MAY_ALTER =
            "authorization: {acls: [{resource: {type: cluster}, operation: Alter, host: '*'}]}";
    private static final String LOCKOUT = "you (User:ANONYMOUS) lose the right to change ACLs";

    private static Ottla start(String superUser) {
        return Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("authorizer.class.name", AUTHORIZER)
                .set("allow.everyone.if.no.acl.found", "true")
                .set("super.users", superUser)
                .build());
    }

    @Test
    void theLastAclOfAResourceGoesOnlyByForce() {
        try (Ottla node = start("User:ANONYMOUS")) {
            DeclaringUser admin = DeclaringUser.at(node);
            admin.applyWith(0, user("ann", mayWrite("name: orders")) + user("bob", MAY_ALTER));
            assertThat(admin.applyWith(1, user("ann", NO_ACLS)))
                    .contains("the last ACL on the topic orders", "--force");
            admin.applyWith(0, user("ann", mayWrite("name: ord, patternType: prefix")));
            assertThat(admin.applyWith(1, user("ann", mayWrite("name: ord"))))
                    .contains("each topic that begins with ord");
            assertThat(admin.applyWith(0, user("ann", NO_ACLS), "--force")).contains("opens it to all users");
        }
    }

    @Test
    void aLockoutNeedsForceAlsoIfItComesHalfway() throws IOException {
        try (Ottla node = start("User:root")) {
            DeclaringUser admin = DeclaringUser.at(node);
            String own = user("ANONYMOUS", MAY_ALTER.replace("*", "127.0.0.1"));
            assertThat(admin.applyWith(1, user("ann", MAY_ALTER))).contains(LOCKOUT);
            assertThat(admin.applyWith(1, own + user("eve", MAY_ALTER.replace("host: '*'", "type: deny"))))
                    .contains(LOCKOUT);
            admin.applyWith(0, user("ann", MAY_ALTER) + own);
            assertThat(admin.applyWith(1, user("ANONYMOUS", NO_ACLS))).contains(LOCKOUT);

            admin.applyWith(0, user("ANONYMOUS", NO_ACLS), "--force");
            assertThat(admin.applyWith(1, own)).contains("cannot read the ACLs");
            var told = admin.ask(brokers -> Nodes.ownFields(brokers, List.of(StandingField.question())));
            assertThat(told).isEmpty();
        }
    }
}
