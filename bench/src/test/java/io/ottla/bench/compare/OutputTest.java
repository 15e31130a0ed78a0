package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.limit.Limits;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** Tests the table, the chart and the CSV file of a small comparison. */
class OutputTest {
    private static final Limits LIMITS = new Limits(0.5, 0.1, 10, new Histogram(3), Map.of(200, 310.0, 2_000, 120.0));

    private final Results results = new Results();
    private final List<Family> families = List.of(Family.of(
            "Some <family>",
            1,
            List.of(
                    new Case(
                            "cheap & fast",
                            Case.When.ALL,
                            turn -> Map.of(),
                            List.of(
                                    Row.of(Measure.CPU_MS_PER_MB, 0.2)
                                            .ofFormer(0.5)
                                            .needing(Work.ofMegabyte(3, 2)),
                                    Row.of(Measure.MB_PER_S, 1))),
                    new Case("not measured", Case.When.ALL, turn -> Map.of(), List.of(Row.of(Measure.P50_MS))))));

    @BeforeEach
    void measure() {
        add(Role.REFERENCE, 1, 9, 100);
        add(Role.OTTLA, 1, 3, 500);
        add(Role.REFERENCE, 2, 9, 100);
        add(Role.OTTLA, 2, 1, 800);
    }

    @Test
    void theTableShowsRatiosAndGoals() {
        assertThat(MarkdownTable.of(families, results, Optional.of(LIMITS))).isEqualTo("""

            ### Some <family>

            | case | measure | Kafka | Ottla | limit | ratio (lowest – highest) | goal | |
            |---|---|---:|---:|---:|---|---|---|
            | cheap & fast | broker's CPU, ms/MB | 9.00 | 2.00 | 1.70 | **1/4.5** (1/9.0 – 1/3.0) | ≤ 1/5.0 | missed by ×1.11 |
            | cheap & fast | throughput, MB/s | 100 | 650 |  | **6.5** (5.0 – 8.0) | ≥ 1.0 | reached |
            """);
    }

    @Test
    void theFormerInstallationHasATableWithItsOwnGoals() {
        add(Role.FORMER, 1, 6, 250);
        add(Role.FORMER, 2, 4, 200);
        assertThat(MarkdownTable.of(families, results, Optional.of(LIMITS))).endsWith("""
            | ≥ 1.0 | reached |

            ### Some <family>: beside the former installation

            | case | measure | former | Ottla | limit | ratio (lowest – highest) | goal | |
            |---|---|---:|---:|---:|---|---|---|
            | cheap & fast | broker's CPU, ms/MB | 5.00 | 2.00 | 1.70 | **1/2.7** (1/4.0 – 1/2.0) | ≤ 1/2.0 | reached |
            | cheap & fast | throughput, MB/s | 225 | 650 |  | **3.0** (2.0 – 4.0) |  |  |
            """);
    }

    @Test
    void aValueOfOttlaAloneIsShownWithoutARatio() {
        results.add("not measured", Role.OTTLA, 1, Map.of(Measure.P50_MS, 7.0));
        assertThat(MarkdownTable.of(families, results, Optional.of(LIMITS)))
                .endsWith("| not measured | latency p50, ms | not measured | 7.00 |  |  |  |  |\n");
    }

    @Test
    void theConditionsNameEachNoteOnceAndTheBrokerWithBusyCompilers() {
        assertThat(Conditions.of(families, results)).isEmpty();
        results.note("No limits.");
        results.note("No limits.");
        results.add("cheap & fast", Role.REFERENCE, 3, Map.of(Measure.COMPILER_CORES, 0.3));
        results.add("cheap & fast", Role.OTTLA, 3, Map.of(Measure.COMPILER_CORES, 0.01));
        assertThat(Conditions.of(families, results))
                .endsWith("\n\n- No limits.\n- Kafka's compilers were NOT quiet in: cheap & fast.\n");
    }

    @Test
    void theLimitOfARecordIsThatOfItsRate() {
        assertThat(Work.ofRecord(2_000).limit(LIMITS)).isEqualTo(120);
    }

    @Test
    void aMissingRatioIsADash() {
        assertThat(Ratio.text(Double.POSITIVE_INFINITY)).isEqualTo("–");
        assertThat(Ratio.text(0)).isEqualTo("–");
        assertThat(Ratio.text(-0.2)).isEqualTo("–");
    }

    @Test
    void theChartHasAPointForEachRowWithResults() throws Exception {
        String chart = RatioChart.of(families, results);
        Document document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(chart)));
        assertThat(document.getElementsByTagName("circle").getLength()).isEqualTo(2);
        assertThat(chart).contains("cheap &amp; fast: throughput, MB/s");
    }

    @Test
    void theRawValuesHaveEveryRound() {
        assertThat(RawValues.of(families, results).lines())
                .contains("\"cheap & fast\",mb_per_s,ottla,2,800.000000")
                .hasSize(1 + 2 * 2 * 2);
    }

    private void add(Role role, int round, double cpu, double throughput) {
        results.add("cheap & fast", role, round, Map.of(Measure.CPU_MS_PER_MB, cpu, Measure.MB_PER_S, throughput));
    }
}
