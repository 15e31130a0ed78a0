package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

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
                .allMatch(one -> !one.isFor(Role.REFERENCE) && one.isFor(Role.OTTLA));
    }

    @Test
    void aSelectionKeepsTheStagesOfItsCases() {
        Family production = Selection.of(CaseTable.FAMILIES, false, List.of("first two", "200 records", "no records"))
                .getFirst();
        assertThat(production.stages()).extracting(List::size).containsExactly(1, 2);
    }

    /** Clusters that are no longer needed must not run beside the one that is measured. */
    @Test
    void kafkaEndsBeforeTheLastStageOfProduction() {
        Family production =
                Selection.of(CaseTable.FAMILIES, false, List.of("production")).getFirst();
        assertThat(Role.values()).allMatch(role -> production.needsAfter(0, role));
        assertThat(Role.values())
                .filteredOn(role -> production.needsAfter(1, role))
                .containsExactlyInAnyOrder(Role.OTTLA, Role.FORMER);
        assertThat(production.needsAfter(2, Role.OTTLA)).isFalse();
    }

    @Test
    void theManualsRunMeasuresTheFormerInstallationInEachCase() {
        assertThat(cases(CaseTable.MANUAL)).isNotEmpty().allMatch(one -> one.isFor(Role.FORMER));
    }

    private static List<Case> cases(List<Family> families) {
        return families.stream().flatMap(family -> family.cases().stream()).toList();
    }
}
