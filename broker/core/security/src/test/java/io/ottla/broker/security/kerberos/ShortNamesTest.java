package io.ottla.broker.security.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;

/** Tests the rules that turn Kerberos principals into user names. Kafka must find the same names. */
class ShortNamesTest {
    private static final int ROUNDS = 20_000;
    private static final String REALM = "EXAMPLE.COM";

    private static final List<String> NAMES = List.of("alice", "Bob", "kafka", "", "a.b", "alice-app");
    private static final List<String> HOSTS = List.of("", "", "/host1", "/Host.example.com", "/", "/a/b");
    private static final List<String> REALMS = List.of("@" + REALM, "@" + REALM, "@OTHER.ORG", "@", "", "@a@b", "@a/b");

    private static final List<String> COMPONENTS = List.of("0", "1", "1", "1", "2", "2", "3", "");
    private static final List<String> FORMATS =
            List.of("$1", "$1@$0", "$1.$2", "$2/$1", "x$1", "$0", "$", "$3", "$1$", "x", "", "$99999999999");
    private static final List<String> FITS =
            List.of("", "", "", "(.*)", "(alice.*)", "(.*@EXAMPLE\\.COM)", "(a)", "()", "([a)", "(.*/.*)");
    private static final List<String> REPLACEMENTS = List.of(
            "",
            "",
            "s/@.*//",
            "s/a/b/",
            "s/a/b/g",
            "s/(.)i/$1$1/",
            "s/a/$7/",
            "s/a/\\/",
            "s/[.]/@/g",
            "s/a/b",
            "s//-/g");
    private static final List<String> ENDS = List.of("", "", "", "/L", "/U", "L", "U", "/", "/LU", " ", "//L");

    /** The message of a failure contains the seed of the random rules. */
    @Test
    void randomRulesGiveTheSameNamesAsInKafka() {
        long seed = Long.getLong("ottla.seed", System.nanoTime());
        Random random = new Random(seed);
        int named = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<String> rules = new ArrayList<>();
            for (int i = random.nextInt(4); i >= 0; i--) {
                rules.add(rule(random));
            }
            String principal = pick(random, NAMES) + pick(random, HOSTS) + pick(random, REALMS);
            Optional<String> expected = ofKafka(rules, principal);
            assertThat(ofOttla(rules, principal))
                    .as("%s by %s, -Dottla.seed=%d", principal, rules, seed)
                    .isEqualTo(expected);
            named += expected.isPresent() ? 1 : 0;
        }
        assertThat(named).as("principals with a name").isGreaterThan(ROUNDS / 20);
    }

    @Test
    void aTextThatIsNoRuleIsNamed() {
        assertThatThrownBy(() -> new ShortNames(List.of("DEFAULT", "RULE:[1]"), REALM))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("RULE:[1]");
    }

    private static String rule(Random random) {
        return random.nextInt(5) == 0
                ? "DEFAULT"
                : "RULE:[" + pick(random, COMPONENTS) + ":" + pick(random, FORMATS) + "]" + pick(random, FITS)
                        + pick(random, REPLACEMENTS) + pick(random, ENDS);
    }

    private static String pick(Random random, List<String> from) {
        return from.get(random.nextInt(from.size()));
    }

    /** Returns nothing if the rules are wrong, or if they give no name. */
    private static Optional<String> ofOttla(List<String> rules, String principal) {
        try {
            return Optional.of(new ShortNames(rules, REALM).of(principal));
        } catch (IllegalArgumentException | NoShortNameException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> ofKafka(List<String> rules, String principal) {
        try {
            return Optional.of(
                    KerberosShortNamer.fromUnparsedRules(REALM, rules).shortName(KerberosName.parse(principal)));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }
}
