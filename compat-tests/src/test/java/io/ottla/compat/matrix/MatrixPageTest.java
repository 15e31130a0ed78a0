package io.ottla.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the compatibility page, which shows the features that work with each client. Each field of a table has a sign
 * for Ottla and one for Kafka: ✓ works, ✗ fails, – was skipped, · was not run.
 */
class MatrixPageTest {
    @Test
    void showsBothBrokersInOneField() {
        String page = MatrixPage.render(List.of(
                cell("kcat", "1.7", "produce", TargetKind.OTTLA, Verdict.PASS, ""),
                cell("kcat", "1.7", "produce", TargetKind.REFERENCE, Verdict.PASS, ""),
                cell("kcat", "1.7", "consume", TargetKind.OTTLA, Verdict.FAIL, "AssertionError: `no` record"),
                cell("kcat", "1.7", "consume", TargetKind.REFERENCE, Verdict.PASS, ""),
                cell("other", "2", "produce", TargetKind.OTTLA, Verdict.PASS, "")));
        assertThat(page)
                .contains("| [suite](#suite) | 2 | 1 |\n")
                .contains("| feature | kcat 1.7 | other 2 |\n|---|:-:|:-:|\n")
                .contains("| produce | ✓ ✓ | ✓ · |\n")
                .contains("| consume | ✗ ✓ | · · |\n")
                .contains("- ✗ Ottla, kcat 1.7, consume: `AssertionError: 'no' record`\n");
    }

    @Test
    void groupsSkippedCellsByReason() {
        String page = MatrixPage.render(List.of(
                cell("java", "1", "fly", TargetKind.OTTLA, Verdict.SKIPPED, "since 3"),
                cell("java", "1", "fly", TargetKind.REFERENCE, Verdict.SKIPPED, "since 3"),
                cell("java", "2", "fly", TargetKind.OTTLA, Verdict.SKIPPED, "since 3")));
        assertThat(page).contains("| fly | – – | – · |\n").contains("- – fly: since 3 (java 1, java 2)\n");
    }

    @Test
    void listsAMissingClientWithoutARow() {
        String page = MatrixPage.render(List.of(
                cell("gone", MatrixCell.ANY, MatrixCell.ANY, TargetKind.OTTLA, Verdict.SKIPPED, "not installed")));
        assertThat(page).contains("- – gone (not installed)\n").doesNotContain("| * |");
    }

    @Test
    void listsFeaturesThatOnlyOneClientHas() {
        String page = MatrixPage.render(List.of(
                cell("TopicCommand", "4", "create", TargetKind.OTTLA, Verdict.PASS, ""),
                cell("AclCommand", "4", "list", TargetKind.OTTLA, Verdict.FAIL, "no"),
                cell("AclCommand", "4", "add", TargetKind.REFERENCE, Verdict.PASS, "")));
        assertThat(page)
                .contains("| client | feature | |\n|---|---|:-:|\n| TopicCommand 4 | create | ✓ · |\n")
                .contains("| AclCommand 4 | list | ✗ · |\n| AclCommand 4 | add | · ✓ |\n");
    }

    @Test
    void showsOneNumberIfASuiteRanOnOttlaOnly() {
        String page = MatrixPage.render(List.of(cell("image", "1", "start", TargetKind.OTTLA, Verdict.PASS, "")));
        assertThat(page).contains("| [suite](#suite) | | 1 |\n");
    }

    @Test
    void countsSingleTestsAndLinksToTheirResults() {
        String page = MatrixPage.render(
                List.of(new MatrixCell("tools", "TopicCommand", "4", "create", TargetKind.OTTLA, Verdict.PASS, "")));
        assertThat(page)
                .contains("| [tools](../compat-tests/results/tools.tsv) | | 1 |\n")
                .doesNotContain("TopicCommand");
    }

    @Test
    void showsTheVersionsOfEachApi() {
        String page = MatrixPage.render(List.of(
                api("Produce (0)", TargetKind.OTTLA, "0 to 12"),
                api("Produce (0)", TargetKind.REFERENCE, "0 to 13"),
                api("ShareFetch (78)", TargetKind.REFERENCE, "1 to 2")));
        assertThat(page)
                .contains("| API | Ottla | Kafka |\n|---|---|---|\n| Produce (0) | 0 to 12 | 0 to 13 |\n")
                .contains("| ShareFetch (78) | – | 1 to 2 |\n");
    }

    private static MatrixCell api(String api, TargetKind target, String versions) {
        return new MatrixCell(ServedApi.SUITE, "protocol", MatrixCell.ANY, api, target, Verdict.PASS, versions);
    }

    private static MatrixCell cell(
            String client, String version, String feature, TargetKind target, Verdict verdict, String note) {
        return new MatrixCell("suite", client, version, feature, target, verdict, note);
    }
}
