package io.ottla.broker.text.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Columns under a bold header. Each column is as wide as its widest cell, and each cell is safe text. */
public final class Table {
    private static final int GAP_COLUMNS = 2;

    private final List<Row> rows = new ArrayList<>();

    private record Row(Optional<Colour> colour, List<String> cells) {}

    public Table(String... header) {
        add(Optional.of(Colour.BOLD), List.of(header));
    }

    /** @param colour marks a row that needs attention */
    public void add(Optional<Colour> colour, List<?> cells) {
        rows.add(new Row(
                colour, cells.stream().map(Object::toString).map(SafeText::line).toList()));
    }

    /**
     * Adds a last column, unless all its cells are empty. Call it after the last row is added.
     *
     * @param cells one for each row below the header. An empty cell is shown as "-"
     */
    public void addColumnIfAny(String title, List<Optional<String>> cells) {
        if (cells.stream().allMatch(Optional::isEmpty)) {
            return;
        }
        for (int index = 0; index < rows.size(); index++) {
            List<String> wider = new ArrayList<>(rows.get(index).cells());
            wider.add(SafeText.line(index == 0 ? title : cells.get(index - 1).orElse("-")));
            rows.set(index, new Row(rows.get(index).colour(), wider));
        }
    }

    public Stream<String> lines(Terminal terminal) {
        int[] widths = new int[rows.getFirst().cells().size()];
        for (Row row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] =
                        Math.max(widths[column], TerminalWidth.of(row.cells().get(column)));
            }
        }
        return rows.stream().map(row -> {
            String line = padded(row.cells(), widths);
            return row.colour().map(colour -> terminal.paint(colour, line)).orElse(line);
        });
    }

    private static String padded(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length - 1; column++) {
            String cell = cells.get(column);
            line.append(cell).append(" ".repeat(widths[column] - TerminalWidth.of(cell) + GAP_COLUMNS));
        }
        return line.append(cells.getLast()).toString();
    }
}
