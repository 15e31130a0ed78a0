package io.ottla.broker.observe.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.observe.web.KnownHosts;
import io.ottla.schemas.decide.Refusal;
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
            true  | POST | localhost               | Origin          | https://schemas.example.com       | 0
            true  | GET  | local.other.example     |                 |                                   | 421
            false | GET  | other.example           | User-Agent      | Mozilla/5.0                       | 421
            false | GET  | other.example           | Accept-Language | de                                | 421
            false | POST | other.example           | Origin          | http://other.example              | 421
            true  | POST | localhost:8081          | Origin          | http://localhost:3000             | 403
            true  | GET  | localhost:8081          | Sec-Fetch-Site  | cross-site                        | 403
            true  | POST | localhost:8081          | Content-Type    | text/plain                        | 415
            true  | POST | localhost:8081          | Content-Type    | application/x-www-form-urlencoded | 415
            """)
    void programsPassAndPagesOfOtherSitesAreRefused(
            boolean isOnlyLocal, String method, String host, String header, String value, int status) {
        Map<String, String> headers = new HashMap<>(Map.of("Host", host));
        headers.put(header, value);
        int found = 0;
        try {
            new RegistryGuard(new KnownHosts(Set.of("kafka.example.com"), Set.of("schemas.example.com")), isOnlyLocal)
                    .check(method, headers::get);
        } catch (Refusal refusal) {
            found = refusal.reason().status();
        }
        assertThat(found).isEqualTo(status);
    }
}
