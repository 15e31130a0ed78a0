/**
 * {@code ottla schemas}: lists and shows the schemas of any registry, and checks and registers files.
 *
 * <pre>
 *  SchemasCommand ──► Bundle: a file and its imports, found by ImportSearch
 *                 ──► Submission: checks all of them, and then registers them ──► Subjects
 *                     Rehearsal checks those whose imports the registry lacks so far
 * </pre>
 */
package io.ottla.tools.schemas;
