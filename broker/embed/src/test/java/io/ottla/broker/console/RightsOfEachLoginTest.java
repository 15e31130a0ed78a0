package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.console.ConsoleWithLogins.Login;
import io.ottla.broker.console.ConsoleWithLogins.Visit;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of rights for all routes of the console. Each kind of login must give the same statuses. */
@Tag("full")
@Timeout(300)
class RightsOfEachLoginTest {
    /**
     * The status for each of {@link ConsoleWithLogins#USERS}, the path below {@code /api/}, and the body of a POST. A
     * dash leaves out a request that takes seconds. A list leaves out what its user may not see, and so has status 200.
     * The broker has no bin, so a user with the rights for it gets another error than 403.
     */
    private static final String TABLE = """
            200 200 200 now
            200 200 200 me
            200 200 200 cluster
            200 200 200 history
            200 200 200 traffic
            200 200 200 topics
            200 200 200 teams
            200 200 200 bin
            200 200 200 groups
            200 200 200 subjects
            -   -   200 hot
            200 200 403 topics/orders
            200 200 403 topics/orders/settings
            200 200 403 topics/orders/count
            200 403 403 topics/orders/users
            200 200 403 topics/orders/history
            -   -   403 topics/orders/hot
            200 200 403 topics/orders/messages
            200 200 403 topics/orders/search
            200 200 403 topics/orders/letters
            200 200 200 topics/orders/encodings
            200 200 403 groups/readers
            200 200 403 groups/readers/settings
            200 200 403 groups/readers/history
            200 403 403 brokers/1/settings
            200 200 403 subjects/orders-value
            200 200 403 subjects/orders-value/schema?version=1
            200 403 403 acls
            200 403 403 quotas
            200 403 403 users
            200 403 403 users/admin
            200 200 403 users/olga/history
            200 200 403 topics/orders/messages?plain order
            200 403 403 topics {'name':'new'}
            200 200 403 topics/orders/deletion {}
            200 200 403 topics/orders/emptying {}
            422 403 403 bin/orders/undelete {}
            404 404 403 bin/orders/purge {}
            200 200 403 topics/orders/partitions {'partitions':2}
            200 200 403 topics/orders/settings {'name':'retention.ms','value':'1'}
            200 200 403 groups/readers/settings {'name':'share.auto.offset.reset','value':'earliest'}
            200 200 403 groups/readers/offsets {'to':'latest'}
            200 200 403 groups/readers/deletion {}
            200 403 403 brokers/all/settings {'name':'log.retention.ms','value':'1'}
            200 200 403 subjects {'subject':'orders-key','schema':'id'}
            200 200 403 subjects/orders-value/level {'level':'FULL'}
            200 403 403 acls {'add':[{'principal':'User:sam','operation':'ALL','kind':'TOPIC','resource':'*'}]}
            200 403 403 quotas {'entity':{'user':'sam'},'key':'producer_byte_rate','value':'1'}
            200 403 403 users {'name':'scram'}
            200 403 403 users/scram/deletion {}
            """;

    private static final List<Row> ROWS = TABLE.lines().map(Row::parse).toList();

    @TempDir
    private Path folder;

    /** @param body null for a GET */
    private record Row(List<String> statuses, String path, String body) {
        static Row parse(String line) {
            List<String> cells = List.of(line.split(" +", -1));
            return new Row(
                    cells.subList(0, 3),
                    cells.get(3),
                    cells.size() > 4 ? cells.get(4).replace('\'', '"') : null);
        }

        /** The method and the path, as the sources name them. */
        String route() {
            return (body == null ? "GET " : "POST ")
                    + path.replaceFirst("[?].*", "").replaceFirst("/[^/]+", "/NAME");
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachRouteNeedsItsRights(Login login) throws Exception {
        SoftAssertions all = new SoftAssertions();
        try (ConsoleWithLogins console = new ConsoleWithLogins(login, folder)) {
            for (int user = 0; user < ConsoleWithLogins.USERS.size(); user++) {
                String name = ConsoleWithLogins.USERS.get(user);
                Visit visit = console.visitBy(name);
                all.assertThat(visit.send("me", null).body()).contains("\"user\":\"" + name + "\"");
                for (Row row : ROWS) {
                    check(all, name, visit, row, row.statuses().get(user));
                }
            }
            Visit admin = console.visitBy("admin");
            for (Row row : ROWS) {
                all.assertThat(console.refusesWithoutLogin(row.path(), row.body()))
                        .as("%s without a login", row)
                        .isTrue();
                checkOtherSites(all, admin, row);
            }
        }
        all.assertAll();
    }

    private static void check(SoftAssertions all, String user, Visit visit, Row row, String status) throws Exception {
        if (!status.equals("-")) {
            var response = visit.send(row.path(), row.body());
            all.assertThat(response.statusCode())
                    .as("%s by %s: %s", row.route(), user, response.body())
                    .hasToString(status);
        }
    }

    /** A browser sends a cookie or a certificate by itself, also for a page of another site. */
    private static void checkOtherSites(SoftAssertions all, Visit admin, Row row) throws Exception {
        for (Visit forged : List.of(
                admin.with("Origin", "https://other.test"),
                admin.with("Sec-Fetch-Site", "cross-site"),
                admin.with("Sec-Fetch-Site", "same-site"))) {
            all.assertThat(forged.send(row.path(), row.body()).body())
                    .as("%s from another site", row)
                    .contains("Pages of other sites cannot use the console");
        }
    }

    @ParameterizedTest
    @CsvSource({"Api.java, GET", "action/Actions.java, POST"})
    void eachRouteHasARow(String file, String method) throws IOException {
        String source = Files.readString(
                Checkout.root().resolve("broker/features/console/src/main/java/io/ottla/broker/console/" + file));
        List<String> routes = Pattern.compile("\"([^\"]+)\"(?=(?:, \"[^\"]+\")* ->)")
                .matcher(source)
                .results()
                .map(found -> method + " " + found.group(1))
                .toList();

        assertThat(routes).isNotEmpty();
        assertThat(ROWS).map(Row::route).containsAll(routes);
    }

    @Test
    void aSessionOfSingleSignOnHasTheRightsOfItsTokensGroups() throws Exception {
        try (ConsoleWithLogins console = new ConsoleWithLogins(Login.SINGLE_SIGN_ON, folder)) {
            console.allowTopic("Group:team-of-gina");

            assertThat(console.visitBy("gina")
                            .send("topics/orders/messages", null)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(console.visitBy("sam")
                            .send("topics/orders/messages", null)
                            .statusCode())
                    .isEqualTo(403);
        }
    }
}
