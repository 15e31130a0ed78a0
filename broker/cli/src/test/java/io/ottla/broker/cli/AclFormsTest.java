package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla acls} on a broker whose resources are open until they have an ACL. */
@Timeout(60)
class AclFormsTest {
    private static Ottla broker;
    private static ShortFormUser admin;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("authorizer.class.name", AUTHORIZER)
                .set("allow.everyone.if.no.acl.found", "true")
                .set("super.users", "User:ANONYMOUS")
                .build());
        admin = ShortFormUser.at(broker.endpoints().getFirst());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void theFirstAndTheLastAclOfAResourceNeedForce() {
        assertThat(admin.run(1, "acls grant ann --read orders"))
                .contains("the first ACL on the topic orders locks all other users out", "--force");
        assertThat(admin.run(0, "acls list ann")).doesNotContain("orders");
        assertThat(admin.run(0, "acls grant ann --read orders --force"))
                .contains(
                        "allow User:ann to Read on the topic orders",
                        "no right on a consumer group",
                        "no topic orders yet");
        admin.run(0, "acls grant User:bob --write orders");
        admin.run(0, "acls revoke bob --write orders");

        assertThat(admin.run(1, "acls revoke ann --all")).contains("the last ACL on the topic orders opens it");
    }

    @Test
    void aRevokeFailsIfTheUserKeepsTheRight() {
        admin.run(0, "acls grant cat --read shop-*,shop-a --force");
        admin.run(0, "acls grant ANONYMOUS --read shop-a");

        assertThat(admin.run(1, "acls revoke cat --read shop-a"))
                .contains("Removed the ACL", "keeps the right", "each topic that begins with shop-");
        assertThat(admin.run(1, "acls revoke ANONYMOUS --read shop-a")).contains("super.users");
        assertThat(admin.run(1, "acls revoke cta --read shop-*")).contains("there is no such ACL");
    }

    @Test
    void aGrantThatADenialOverridesIsRefused() {
        String denial = "{type: deny, operation: Read, resource: {type: topic, name: pay, patternType: prefix}}";
        DeclaringUser.at(broker).applyWith(0, user("dan", "authorization: {acls: [" + denial + "]}"));

        assertThat(admin.run(1, "acls grant dan --read payments")).contains("has no effect", "deny User:dan");
        assertThat(admin.run(0, "acls grant dan --manage payments")).contains("limits the grant");
        assertThat(admin.run(0, "acls grant dan --write payments")).doesNotContain("deny");
    }

    @Test
    void aGroupOfUsersHasAclsOfItsOwn() {
        assertThat(admin.run(0, "acls grant Group:pay --write wages --force"))
                .contains("allow Group:pay to Write on the topic wages", "ottla.oauthbearer.groups.claim.name");
        admin.run(0, "acls grant pay --read wages");

        assertThat(admin.run(0, "acls list group:pay")).contains("\nGroup:pay ").doesNotContain("User:pay");
        assertThat(admin.run(0, "acls revoke Group:pay --all"))
                .contains("allow Group:pay to Write")
                .doesNotContain("User:pay");
    }

    @Test
    void aUserWhoseNameLooksLikeAGroupNeedsItsType() {
        assertThat(admin.run(0, "acls grant User:Group:odd --write odd --force"))
                .contains("allow User:Group:odd");
    }

    @Test
    void aWildcardForGroupsIsRefused() {
        assertThat(admin.run(2, "acls grant Group:* --write all --force")).contains("'*' for all users");
    }

    @Test
    void namesStayTextInTheList() {
        admin.run(0, "acls grant @e\33[2Jve --group a,\nb* --force");

        assertThat(admin.run(0, "acls list @e\33[2Jve"))
                .endsWith("\nUser:@e?[2Jve  allow       Read       group  a,?b*  *\n");
        assertThat(admin.run(0, "acls list --json")).contains("\"resource\":\"a,\\u000ab\",\"pattern\":\"PREFIXED\"");
    }
}
