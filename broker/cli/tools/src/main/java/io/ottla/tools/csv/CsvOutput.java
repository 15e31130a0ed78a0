package io.ottla.tools.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Turns rows into text. */
public final class CsvOutput {
    private static final QuoteStrategy QUOTES = new QuoteStrategy() {
        @Override
        public boolean quoteEmpty(int line, int column) {
            return true;
        }

        // Postgres ends its input at a line with only "\.", and a reader may look for any usual separator.
        @Override
        public boolean quoteValue(int line, int column, String cell) {
            return cell.equals("\\.") || cell.isBlank() || cell.chars().anyMatch(each -> ",;\t|".indexOf(each) >= 0);
        }
    };

    private final StringWriter text = new StringWriter();
    private final CsvWriter writer;
    private final Optional<Runnable> atFormula;

    /** @param atFormula is told of each cell that gets an apostrophe. Empty to change no cell */
    public CsvOutput(char separator, Optional<Runnable> atFormula) {
        this.atFormula = atFormula;
        writer = CsvWriter.builder()
                .fieldSeparator(separator)
                .commentCharacter('\0')
                .quoteStrategy(QUOTES)
                .lineDelimiter(LineDelimiter.LF)
                .bufferSize(0)
                .build(text);
    }

    /** @param cells may have nulls */
    public String row(List<String> cells) {
        text.getBuffer().setLength(0);
        writer.writeRecord(
                atFormula.isEmpty() ? cells : cells.stream().map(this::defused).toList());
        return text.toString();
    }

    private String defused(String cell) {
        String safe = cell == null ? null : Formulas.defused(cell);
        if (!Objects.equals(safe, cell)) {
            atFormula.orElseThrow().run();
        }
        return safe;
    }
}
