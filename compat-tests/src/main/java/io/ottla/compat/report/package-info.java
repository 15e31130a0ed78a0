/** The summary at the end of a build: its slowest test classes, and its skipped tests. */
package io.ottla.compat.report;
