package io.ottla.tools.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.KnownOptions;
import io.ottla.registry.format.Field;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CellJsonTest {
    private static Optional<String> json(String cell, Field.Type type, Field.Absence absence, String... arguments) {
        return new CellJson(KnownOptions.parse(CsvOptions.ALL, List.of(arguments)), false)
                .of(cell, new Field("a", type, absence));
    }

    @Test
    void anEmptyCellIsWhatItsFieldCanHoldUnlessTheInputIsExact() {
        assertThat(json(null, Field.Type.TEXT, Field.Absence.NULL)).hasValue("null");
        assertThat(json("", Field.Type.TEXT, Field.Absence.NULL)).hasValue("\"\"");
        assertThat(json("", Field.Type.INTEGER, Field.Absence.LEFT_OUT)).isEmpty();
        assertThat(json(null, Field.Type.TEXT, Field.Absence.IMPOSSIBLE)).hasValue("\"\"");
        assertThat(json(null, Field.Type.TEXT, Field.Absence.IMPOSSIBLE, "--exact"))
                .hasValue("null");
    }

    @Test
    void booleansOfPostgresAreReadAndDoubtfulNumbersAreRefused() {
        assertThat(json("f", Field.Type.BOOLEAN, Field.Absence.NULL)).hasValue("false");
        assertThat(json("1.234", Field.Type.NUMBER, Field.Absence.NULL)).hasValue("1.234");
        assertThatThrownBy(() -> json("1,234", Field.Type.NUMBER, Field.Absence.NULL))
                .hasMessageContaining("two meanings");
        assertThatThrownBy(() -> json("1.5", Field.Type.NUMBER, Field.Absence.NULL, "--decimal-mark", ","))
                .hasMessageContaining("does not fit");
        assertThatThrownBy(() -> json("1.23457E+15", Field.Type.INTEGER, Field.Absence.NULL))
                .hasMessageContaining("lost digits");
    }
}
