package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the table of benchmark cases. Loading the table fails if a case has an unknown option. */
class CaseTableTest {
    @Test
    void everyCaseHasAUniqueNameAndARow() {
        List<Case> cases = cases(CaseTable.FAMILIES);
        assertThat(cases).extracting(Case::name).doesNotHaveDuplicates();
        assertThat(cases).allSatisfy(one -> assertThat(one.rows()).isNotEmpty());
    }

    @Test
    void theQuickRunHasFewerCases() {
        List<Case> quick = cases(Selection.of(CaseTable.FAMILIES, true, List.of()));
        assertThat(quick).isNotEmpty().hasSizeLessThan(cases(CaseTable.FAMILIES).size());
    }

    @Test
    void theQuickRunMeasuresTheStartFirst() {
        Family quick = Selection.together("all", Selection.of(CaseTable.FAMILIES, true, List.of()), 2);
        assertThat(quick.cases()).containsExactlyElementsOf(cases(Selection.of(CaseTable.FAMILIES, true, List.of())));
        assertThat(quick.cases().getFirst().step()).isInstanceOf(StartUpStep.class);
    }

    @Test
    void aCaseIsFoundByAPartOfItsNameOrItsFamilysName() {
        assertThat(cases(Selection.of(CaseTable.FAMILIES, false, List.of("LZ4, acks=all"))))
                .hasSize(1);
        assertThat(Selection.of(CaseTable.FAMILIES, false, List.of("upkeep"))).hasSize(1);
        assertThat(Selection.of(CaseTable.FAMILIES, false, List.of("no such case")))
                .isEmpty();
    }

    @Test
    void severalNamesSelectTheCasesOfEach() {
        assertThat(cases(Selection.of(CaseTable.FAMILIES, false, List.of("cluster, one", "cluster, 64"))))
                .extracting(Case::name)
                .containsExactly("cluster, 64 in flight", "cluster, one in flight");
    }

    @Test
    void veryLongCasesAreMeasuredOnlyByName() {
        assertThat(cases(Selection.of(CaseTable.FAMILIES, false, List.of())))
                .noneMatch(one -> one.when() == Case.When.BY_NAME);
        assertThat(cases(Selection.of(CaseTable.FAMILIES, false, List.of("partitions"))))
                .noneMatch(one -> one.when() == Case.When.BY_NAME);
        assertThat(cases(Selection.of(CaseTable.FAMILIES, false, List.of("hundred thousand"))))
                .hasSize(1)
                .allMatch(one -> !one.isFor(TargetKind.REFERENCE) && one.isFor(TargetKind.OTTLA));
    }

    private static List<Case> cases(List<Family> families) {
        return families.stream().flatMap(family -> family.cases().stream()).toList();
    }
}
