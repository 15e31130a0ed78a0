/**
 * CSV for {@code ottla write} and {@code ottla read}. FastCSV splits and quotes the cells.
 *
 * <pre>
 *  in:   text ──► CsvRows ──► CsvInput ──► CellJson ──► a Draft with a JSON object
 *                 cells       titles       the types of a schema
 *  out:  cells ──► Formulas ──► CsvOutput
 * </pre>
 *
 * <p>As in Postgres, an empty cell is null, and {@code ""} is an empty text.
 */
package io.ottla.tools.csv;
