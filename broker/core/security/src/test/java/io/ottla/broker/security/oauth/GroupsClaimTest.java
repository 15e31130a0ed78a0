package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.Json;
import io.ottla.controller.access.UserGroups;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a user's groups are read from the claims of a token. */
class GroupsClaimTest {
    /** Returns the groups, or the reason why the token is refused. */
    private static String groupsIn(String claim, String moreClaims) throws Json.InvalidJsonException {
        String claims = TestIssuer.claims("alice", 0, 1_000).replace("}", "," + moreClaims.replace('\'', '"') + "}");
        var rules = new JwtRules(Optional.empty(), List.of(), "sub", 0, Optional.ofNullable(claim));
        return switch (rules.check(Json.object(claims), 0)) {
            case TokenResult.Valid valid -> valid.groups().toString();
            case TokenResult.Invalid invalid -> invalid.why();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            groups             | 'groups':['b','a','b']                 | [a, b]
            groups             | 'groups':'site admins'                 | [site admins]
            groups             | 'groups':[]                            | []
            groups             | 'roles':['a']                          | []
                               | 'groups':['a']                         | []
            realm_access.roles | 'realm_access':{'roles':['a']}         | [a]
            https://a.test/g   | 'https://a.test/g':['a']               | [a]
            groups             | 'groups':['a',7]                       | its groups cannot be read
            groups             | 'groups':['a',null]                    | its groups cannot be read
            groups             | 'groups':{'a':true}                    | its groups cannot be read
            groups             | '_claim_names':{'groups':'src1'}       | its issuer has left out its groups
            groups             | 'hasgroups':true                       | its issuer has left out its groups
            """)
    void aTokenGivesAllItsGroupsOrIsRefused(String claim, String claims, String expected) throws Exception {
        assertThat(groupsIn(claim, claims)).isEqualTo(expected);
    }

    @Test
    void theNumberAndTheLengthOfGroupsAreLimited() throws Exception {
        String most = IntStream.range(0, UserGroups.COUNT_MAX)
                .mapToObj(number -> "'g" + number + "'")
                .collect(Collectors.joining(","));

        assertThat(groupsIn("groups", "'groups':[" + most + "]")).contains("g999");
        assertThat(groupsIn("groups", "'groups':[" + most + ",'more']")).isEqualTo("it has more than 1000 groups");
        assertThat(groupsIn("groups", "'groups':'" + "x".repeat(UserGroups.NAME_CHARS_MAX + 1) + "'"))
                .isEqualTo("its groups cannot be read");
    }
}
