package io.ottla.broker.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which ACLs get a warning about their names. */
class AclTyposTest {
    private static List<String> warnings(String principal, String topic, boolean isPrefix) {
        byte pattern = isPrefix ? Acl.PREFIXED : Acl.LITERAL;
        return AclTypos.in(List.of(
                new Acl(ResourceKind.TOPIC.code(), topic, pattern, principal, "*", Operation.READ.code(), Acl.ALLOW)));
    }

    @ParameterizedTest
    @CsvSource({"User:shop, team., true", "User:*, *, false", "Group:payments, orders, false", "User:CN=a:b, a, false"})
    void aUsualAclHasNoWarning(String principal, String topic, boolean isPrefix) {
        assertThat(warnings(principal, topic, isPrefix)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            User:shop   | team.* | false | the prefix "team."
            User:shop   | *      | true  | not as a prefix
            group:staff | orders | false | Write "Group:staff"
            User: shop  | orders | false | Write "User:shop"
            User:shop*  | orders | false | Only User:* matches
            """)
    void aTypoIsNamedWithItsRemedy(String principal, String topic, boolean isPrefix, String remedy) {
        assertThat(warnings(principal, topic, isPrefix))
                .singleElement()
                .asString()
                .contains(remedy);
    }
}
