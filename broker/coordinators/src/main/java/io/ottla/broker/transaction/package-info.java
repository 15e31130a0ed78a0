/**
 * {@code GuardSettings} belongs to {@code coordinator.guard}. It lies here because programs reach it through {@code
 * Settings}, and are compiled against this name.
 */
package io.ottla.broker.transaction;
