package io.ottla.broker.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {
    /** A Monday, at 11:00 UTC. */
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2030-02-04T12:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            now                            | 2030-02-04T11:00:00Z
            15m                            | 2030-02-04T10:45:00Z
            -1h30m                         | 2030-02-04T09:30:00Z
            1.5 hours ago                  | 2030-02-04T09:30:00Z
            2d                             | 2030-02-02T11:00:00Z
            500ms                          | 2030-02-04T10:59:59.500Z
            yesterday                      | 2030-02-02T23:00:00Z
            Yesterday at 3pm               | 2030-02-03T14:00:00Z
            9:30                           | 2030-02-04T08:30:00Z
            12:05 AM                       | 2030-02-03T23:05:00Z
            2030-01-31                     | 2030-01-30T23:00:00Z
            20300131                       | 2030-01-30T23:00:00Z
            2030/1/31 14:30 utc            | 2030-01-31T14:30:00Z
            2030-01-31T14:30:05.25Z        | 2030-01-31T14:30:05.250Z
            2030-01-31 14:30:05,250 -0500  | 2030-01-31T19:30:05.250Z
            2030-01-31 14:30 UTC+2         | 2030-01-31T12:30:00Z
            2030-01-31 14:30 Asia/Kolkata  | 2030-01-31T09:00:00Z
            1.2.2030, 14:30                | 2030-02-01T13:30:00Z
            31/01/2030                     | 2030-01-30T23:00:00Z
            1/31/2030 2:30 PM              | 2030-01-31T13:30:00Z
            January 31st, 2030             | 2030-01-30T23:00:00Z
            24 Dec                         | 2029-12-23T23:00:00Z
            Thu Jan 31 14:30:00 UTC 2030   | 2030-01-31T14:30:00Z
            Thu, 31 Jan 2030 14:30:00 GMT  | 2030-01-31T14:30:00Z
            Thu Jan 31 14:30:00 CET 2030   | 2030-01-31T13:30:00Z
            Sun Oct 28 02:30:00 CEST 2029  | 2029-10-28T00:30:00Z
            Thu 31 Jan 2030 02:30:00 PM CET| 2030-01-31T13:30:00Z
            2030-01-31 14:30:00 +01:00     | 2030-01-31T13:30:00Z
            2030-01-31 14:00-05:00         | 2030-01-31T19:00:00Z
            2030-01-31 09:00 -10:00        | 2030-01-31T19:00:00Z
            2030-01-31T09:00-10:00         | 2030-01-31T19:00:00Z
            2030-01-31 09:00:00-10:00      | 2030-01-31T19:00:00Z
            1896100200                     | 2030-01-31T14:30:00Z
            1896100200001                  | 2030-01-31T14:30:00.001Z
            """)
    void aTimeIsReadAsPeopleTypeIt(String typed, Instant expected) {
        assertThat(Instant.ofEpochMilli(Times.parse("--since", typed, NOW))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            01/02/2030           | write 2030-02-01 or 2030-01-02
            15                   | has no clear unit
            1M                   | has no clear unit
            2030-01-31 14:30 IST | has a short name of a zone
            2029-10-28 02:30     | occurs twice in Europe/Berlin
            2030-03-31 02:30     | does not occur
            2027-01-04 14:00-15:00 | looks like a range
            2027-01-04T14:00-15:00 | looks like a range
            09:00-10:00          | looks like a range
            09:00:00-09:30:00    | looks like a range
            yesterday 23:00-01:00 | looks like a range
            9am-11               | looks like a range
            1 M                  | has no clear unit
            2030-02-30           | is no time
            1/2/30               | is no time
            2030111              | has no clear unit
            soon                 | write it like 15m
            """)
    void anUnclearTimeIsRefusedWithItsCause(String typed, String cause) {
        assertThatThrownBy(() -> Times.parse("--since", typed, NOW))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("--since '" + typed + "'")
                .hasMessageContaining(cause);
    }
}
