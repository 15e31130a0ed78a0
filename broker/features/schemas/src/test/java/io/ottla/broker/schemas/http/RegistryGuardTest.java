package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.registry.decide.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryGuardTest {

    /** A status of 0 means that the request passes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | GET  | ottla_1:8081            |                 |                                   | 0
            false | POST | lb.example.com          |                 |                                   | 0
            false | POST | lb.example.com          | Accept-Language | *                                 | 0
            true  | GET  | host.docker.internal:81 | Accept-Language | de                                | 0
            true  | GET  | Kafka.example.com:8081  | User-Agent      | Mozilla/5.0                       | 0
            true  | POST | localhost:8081          | Origin          | http://localhost:8081             | 0
            true  | PUT  | localhost:8081          | Content-Type    | application/json; charset=utf-8   | 0
            true  | POST | localhost:8081          | Content-Type    | application/octet-stream          | 0
            true  | GET  | other.example           |                 |                                   | 421
            true  | GET  | schemas.example.com     |                 |                                   | 0
            true  | PUT  | localhost               | Origin          | https://schemas.example.com       | 0
            true  | POST | schemas.example.com     | Origin          | https://schemas.example.com       | 0
            true  | GET  | local.other.example     |                 |                                   | 421
            false | GET  | other.example           | User-Agent      | Mozilla/5.0                       | 421
            false | GET  | other.example           | Accept-Language | de                                | 421
            false | POST | other.example           | Origin          | http://other.example              | 421
            true  | POST | localhost:8081          | Origin          | http://localhost:3000             | 403
            true  | POST | localhost               | Origin          | https://schemas.example.com       | 403
            false | POST | schemas.example.com:81  | Origin          | http://schemas.example.com        | 403
            false | POST | 10.0.0.1:8081           | Origin          | http://schemas.example.com        | 403
            true  | GET  | localhost:8081          | Sec-Fetch-Site  | cross-site                        | 403
            true  | POST | localhost:8081          | Content-Type    | text/plain                        | 415
            true  | POST | localhost:8081          | Content-Type    | application/x-www-form-urlencoded | 415
            """)
    void programsPassAndPagesOfOtherSitesAreRefused(
            boolean isOnlyLocal, String method, String host, String header, String value, int status) {
        Map<String, String> headers = new HashMap<>(Map.of("Host", host));
        headers.put(header, value);

        assertThat(statusOf(isOnlyLocal, method, headers)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"Sec-Fetch-Site, same-origin", "Content-Type, application/json"})
    void aPageMayPostThroughAProxyThatReplacesTheHost(String header, String value) {
        Map<String, String> headers =
                Map.of("Host", "localhost:8081", "Origin", "https://schemas.example.com", header, value);

        assertThat(statusOf(true, "POST", headers)).isZero();
    }

    private static int statusOf(boolean isOnlyLocal, String method, Map<String, String> headers) {
        try {
            new RegistryGuard(new KnownHosts(Set.of("kafka.example.com"), Set.of("schemas.example.com")), isOnlyLocal)
                    .check(method, headers::get);
            return 0;
        } catch (Refusal refusal) {
            return refusal.reason().status();
        }
    }
}
