/** The surroundings of one command: its clock, limits, retries and report. Simulations give their own. */
package io.ottla.broker.cli.backup.job;
