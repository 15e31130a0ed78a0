/**
 * Tests clients for Go, Python and Node.js, and those of the schema registry. Each has a script in {@code
 * compat-tests/clients}. The tests run the scripts, and read their output:
 *
 * <pre>
 * VERSION TAB version          first, once
 * PASS TAB feature
 * FAIL TAB feature TAB why
 * SKIP TAB feature TAB why
 * END                          last, once
 * </pre>
 */
package io.ottla.compat.scripts;
