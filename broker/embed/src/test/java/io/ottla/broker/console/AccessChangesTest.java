package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.controller.access.AccessKeys;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests the changes of ACLs, users and quotas, on a broker whose resources are open until they have an ACL. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessChangesTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "admin")
                .set("authorizer.class.name", AccessKeys.STANDARD)
                .set("allow.everyone.if.no.acl.found", "true")
                .build());
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private static String acl(String verb, String kind, String resource) {
        return "{'" + verb + "':[{'principal':'User:ann','operation':'ALTER','kind':'" + kind + "','resource':'"
                + resource + "'}]}";
    }

    @Test
    void theFirstAndTheLastAclOfAResourceHaveAWarning() throws Exception {
        String rights = "/api/users/ann?kind=TOPIC&resource=orders";

        assertThat(user.change("acls", acl("add", "TOPIC", "orders")))
                .contains("the first ACL")
                .doesNotContain("You lose");
        user.await(rights, "'allowed':['ALTER','DESCRIBE']");
        assertAnswer(user.preview("acls", acl("add", "TOPIC", "orders")), 200, "'warnings':[]");
        assertThat(user.change("acls", acl("remove", "TOPIC", "orders"))).contains("the last ACL");
        user.await(rights, "'allowed':['READ',");
    }

    @Test
    void aPreviewWarnsOfALockoutAndRefusesWrongAcls() throws Exception {
        assertAnswer(user.preview("acls", acl("add", "CLUSTER", "kafka-cluster")), 200, "You lose the right");
        assertAnswer(user.preview("acls", acl("add", "CLUSTER", "ours")), 400, "kafka-cluster");
        assertAnswer(user.preview("acls", acl("remove", "ANY", "orders")), 400, "kind must be one of");
        assertAnswer(user.preview("acls", acl("remove", "GROUP", "none")), 404, "does not exist");
    }

    @Test
    void aPasswordIsInNoAnswerAndReplacesNoneUnseen() throws Exception {
        String plan =
                user.preview("users", "{'name':'bob','password':'sesame'}").body();
        String confirmed = plan.replace("{", "{'password':'sesame',");

        assertAnswer(user.apply("users", plan), 400, "password must be");
        assertThat(user.apply("users", confirmed).body())
                .contains("\"applied\":true")
                .doesNotContain("sesame");
        user.await("/api/users", "'name':'bob','mechanisms':['SCRAM-SHA-256','SCRAM-SHA-512']");
        assertAnswer(user.apply("users", confirmed), 409, "exists now");
        user.change("users/bob/deletion", "{}");
        user.await("/api/users/bob", "'mechanisms':[]");
    }

    @Test
    void aQuotaIsSetAndRemovedUnlessThePreviewIsOutdated() throws Exception {
        String quota = "{'entity':{'client-id':'app','user':null},'key':'producer_byte_rate','value':";
        String outdated = user.preview("quotas", quota + "'1'}").body();
        user.change("quotas", quota + "'20000000'}");
        user.await("/api/users/carl", quota + "'20000000'}");

        assertAnswer(user.apply("quotas", outdated), 409, "another value");
        assertAnswer(user.preview("quotas", quota + "'0.5'}"), 422, "fractional");
        assertAnswer(user.preview("quotas", quota + "'NaN'}"), 400, "a number");
        user.change("quotas", quota + "null}");
        user.await("/api/quotas", "'found':0");
    }

    @Test
    void anAclCannotBeReplacedByItself() throws Exception {
        String both = (acl("add", "GROUP", "same") + acl("remove", "GROUP", "same")).replace("}{", ",");

        assertAnswer(user.apply("acls", both), 400, "both added and removed");
    }

    @Test
    void theAuditLogTellsWhereAChangeCameFrom() throws Exception {
        var request = HttpRequest.newBuilder(URI.create(user.console() + "/api/topics?apply"))
                .header("X-Ottla-Console", "1")
                .header("X-Forwarded-For", "192.0.2.7")
                .header("X-Forwarded-For", "a\"b")
                .POST(HttpRequest.BodyPublishers.ofString(
                        user.preview("topics", "{'name':'audited'}").body()))
                .build();
        String start = "{'user':'User:ANONYMOUS','address':'127.0.0.1','client':'ottla-console',"
                + "'change':'console-request','forwardedFor':'192.0.2.7, a\\'b','at':'topics',";
        try (LogLines log = new LogLines(AuditLine.LOGGER)) {
            user.browser().send(request, HttpResponse.BodyHandlers.discarding());
            user.browser().send(request, HttpResponse.BodyHandlers.discarding());

            assertThat(log.everything().replace('"', '\''))
                    .containsOnlyOnce(start + "'result':")
                    .containsOnlyOnce(start + "'error':");
        }
    }

    @Test
    void anAclThatHasBecomeTheLastOneNeedsANewPreview() throws Exception {
        user.change("acls", acl("add", "TOPIC", "pair"));
        user.change("acls", acl("add", "TOPIC", "pair").replace("ann", "eve"));
        user.await("/api/acls?find=pair", "'found':2");
        String withoutWarning =
                user.preview("acls", acl("remove", "TOPIC", "pair")).body();
        user.change("acls", acl("remove", "TOPIC", "pair").replace("ann", "eve"));
        user.await("/api/acls?find=pair", "'found':1");

        assertAnswer(user.apply("acls", withoutWarning), 409, "other ACLs have changed");
    }
}
