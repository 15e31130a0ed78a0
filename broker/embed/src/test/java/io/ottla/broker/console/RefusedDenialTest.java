package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console adds no grant beside a denial whose host the cluster refuses. */
@Tag("full")
@Timeout(120)
class RefusedDenialTest {
    private static final String GRANT =
            "{'principal':'User:ann','operation':'READ','kind':'TOPIC','resource':'fenced'}";
    private static final String DENIAL = GRANT.replace("}", ",'permission':'DENY','host':'10.0.0.0/33'}");
    private static final String BOTH = "{'add':[" + GRANT + "," + DENIAL + "]}";

    public static final class PlugIn extends StandardAuthorizer {}

    private static Ottla startWith(Class<?> authorizer) {
        return Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "admin")
                .set("authorizer.class.name", authorizer.getName())
                .set("super.users", "User:ANONYMOUS")
                .build());
    }

    @ParameterizedTest
    @ValueSource(classes = {StandardAuthorizer.class, PlugIn.class})
    void theGrantIsNotAdded(Class<?> authorizer) throws Exception {
        try (Ottla broker = startWith(authorizer)) {
            ConsoleUser user = ConsoleUser.of(broker);

            assertThat(user.apply("acls", BOTH).body()).contains("not '10.0.0.0/33'");

            // A broker that shows a later ACL has applied the earlier ones.
            user.change("acls", "{'add':[" + GRANT.replace("fenced", "witness") + "]}");
            user.await("/api/acls?find=witness", "'found':1");
            assertAnswer(user.get("/api/acls?find=fenced"), 200, "'found':0");
        }
    }

    @Test
    void thePreviewForeseesTheRefusal() throws Exception {
        try (Ottla broker = startWith(StandardAuthorizer.class)) {
            assertAnswer(ConsoleUser.of(broker).preview("acls", BOTH), 400, "10.0.0.0/33");
        }
    }
}
