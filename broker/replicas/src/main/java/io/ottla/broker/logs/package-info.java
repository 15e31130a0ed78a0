/**
 * {@code HousekeepingIntervals} belongs to {@code data.logs}. It lies here because programs reach it through {@code
 * Settings}, and are compiled against this name.
 */
package io.ottla.broker.logs;
