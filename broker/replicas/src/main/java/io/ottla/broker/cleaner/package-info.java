/**
 * {@code CleanerSettings} belongs to {@code data.cleaner}. It lies here because programs reach it through {@code
 * Settings}, and are compiled against this name.
 */
package io.ottla.broker.cleaner;
