package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules that turn the name in a certificate into a user's name. The expected names are Kafka's. */
class PrincipalRulesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "DEFAULT # CN=kafka1,OU=SME # CN=kafka1,OU=SME",
                "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/ # CN=duke,OU=ServiceUsers,O=Org # duke",
                "RULE:^CN=(.*?),OU=(.*?)$/$1@$2/L # CN=Duke,OU=SME # duke@sme",
                "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/U # cn=kafka1,ou=SME # KAFKA1",
                "RULE:^CN=(.*?)$/$1$3/ # CN=a # a$3",
                "RULE:^CN=((\\\\, *|\\w)+)(,.*|$)/$1/,DEFAULT # CN=john,OU=x # john",
                "RULE:^CN=a$/x/,RULE:^CN=b$/y/ , DEFAULT # CN=b # y",
                "RULE:^CN=a$/x\\/y/ # CN=a # x/y"
            })
    void theFirstFittingRuleMakesTheName(String rules, String certificate, String user) {
        assertThat(PrincipalRules.parse(rules).orElseThrow().apply(certificate)).contains(user);
    }

    @Test
    void withoutAFittingRuleThereIsNoName() {
        assertThat(PrincipalRules.parse("RULE:^CN=a$/x/").orElseThrow().apply("CN=ab"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "deny", "RULE:a", "RULE:a/b", "RULE:a/b/X", "DEFAULT/L", "RULE:(/b/", "DEFAULT RULE:a/b/"})
    void invalidRulesAreRefused(String rules) {
        assertThat(PrincipalRules.parse(rules)).isEmpty();
    }
}
