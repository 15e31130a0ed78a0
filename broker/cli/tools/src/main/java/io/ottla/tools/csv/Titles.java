package io.ottla.tools.csv;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.Words;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.encode.Doubts;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The names of the columns. A column without a title must be empty, as after a separator at the end of each row. */
record Titles(List<String> names) {
    private static final Pattern DATA = Pattern.compile("[+-]?\\d[\\d.,:/ -]*");
    private static final String SKIP_ADVICE = ". If there are lines above the titles, add --skip-lines N";

    /** @param cells those of the first row */
    static Titles in(List<String> cells, Doubts doubts) {
        Titles titles = of(cells.stream()
                .map(cell -> cell == null ? "" : FileText.plain(cell).strip())
                .toList());
        titles.names.stream()
                .filter(DATA.asMatchPredicate())
                .findFirst()
                .ifPresent(title -> doubts.raise("the title '" + title + "' looks like data. If the file has no titles,"
                        + " name them by --columns"));
        return titles;
    }

    static Titles of(List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!name.isEmpty() && !seen.add(name)) {
                throw new FailedException("two columns have the title '" + name + "'; rename one, or name all by"
                        + " --columns and add --skip-lines 1");
            }
        }
        return new Titles(names);
    }

    /** The case counts only where it tells two columns apart. */
    int indexOf(String name) {
        return names.contains(name)
                ? names.indexOf(name)
                : IntStream.range(0, names.size())
                        .filter(index -> names.get(index).equalsIgnoreCase(name))
                        .findFirst()
                        .orElseThrow(() -> missing(name));
    }

    boolean has(String name) {
        return !name.isEmpty() && names.stream().anyMatch(name::equalsIgnoreCase);
    }

    /** A heading above the titles has one cell, or leaves cells empty. */
    private FailedException missing(String name) {
        List<String> given = names.stream().filter(title -> !title.isEmpty()).toList();
        return new FailedException("there is no column '" + name + "', but " + String.join(", ", given)
                + (given.size() == 1 || given.size() < names.size() ? SKIP_ADVICE : ""));
    }

    /** @param isFirst true for the first row with data, which may show that the titles are none */
    void check(List<String> row, boolean isFirst) {
        String advice = isFirst ? SKIP_ADVICE : "";
        for (int column = 0; column < row.size(); column++) {
            if (row.get(column) != null
                    && column < names.size()
                    && names.get(column).isEmpty()) {
                throw new FailedException("column " + (column + 1) + " has data, but no title" + advice);
            }
        }
        if (row.size() != names.size()) {
            throw new FailedException(
                    "the row has " + Words.some(row.size(), "cell") + ", but the titles have " + names.size()
                            + (row.size() > names.size() ? "; a cell with a separator needs quotes" : "") + advice);
        }
    }

    /** True for the titles of a second file, as after {@code cat}. */
    boolean areRepeatedBy(List<String> row) {
        return names.size() > 1
                && row.size() == names.size()
                && IntStream.range(0, row.size())
                        .allMatch(column -> FileText.plain(Objects.requireNonNullElse(row.get(column), ""))
                                .strip()
                                .equals(names.get(column)));
    }
}
